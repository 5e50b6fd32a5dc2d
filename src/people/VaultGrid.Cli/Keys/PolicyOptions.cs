using System.Collections.Immutable;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Policies;

namespace VaultGrid.Cli.Keys;

/// <summary>The options that write a key's first policy, or change the one in force.</summary>
internal sealed class PolicyOptions(bool isFirst) : OptionGroup
{
    private readonly Option<int> _quorum = PolicyInputs.Quorum().With(required: isFirst);
    private readonly Option<string[]> _admins = PolicyInputs.Admins().With(required: isFirst);
    private readonly Option<string[]> _names = AdminNames.Option();
    private readonly Option<string[]> _algorithms = Inputs.Repeated(
        "--algorithm ALGORITHM",
        $"What the key may sign: {string.Join(", ", PolicyInputs.AlgorithmNames)}; raw digests are ecdsa-secp256k1, ecdsa-p256 and taproot; "
            + $"may be given again {Default(isFirst, "ethereum-transaction; for a shared key what its scheme signs")}"
    );
    private readonly Option<string[]> _paths = Inputs.Repeated(
        "--allow-path PATTERN",
        "Where the key may sign, * for any index; only a copied key has hardened steps; may be given again "
            + Default(
                isFirst,
                $"{PolicyInputs.EthereumPaths}; dealt m/44/60/*/0/*; shared m; for Solana and Tron their own, such as m/44/501/*/0/*"
            )
    );
    private readonly Option<string[]> _clients = PermitOption.Option();
    private readonly Option<string[]> _tokens = PolicyInputs.TokenNames();

    public Option<string?> Rules { get; } = PolicyInputs.Rules();

    public Option<TimeSpan?> Refresh { get; } =
        Inputs.Span("--refresh", $"How old shares may get before their holders refresh them by themselves {Default(isFirst, "never")}");

    public Option Clients => _clients;

    /// <summary>Those that every key with a policy takes.</summary>
    public IEnumerable<Option> Common => All.Except([Rules, Refresh]);

    public ImmutableArray<SigningAlgorithm> GivenAlgorithms(Invocation run) => PolicyInputs.ReadAlgorithms(run.Get(_algorithms));

    /// <summary>A key's first policy, checked.</summary>
    public KeyPolicy First(Invocation run, KeyId name, KeyKind kind, params string[] defaultPaths)
    {
        var defaults = new KeyPolicy
        {
            KeyId = name,
            Number = 1,
            Predecessor = null,
            Quorum = 0,
            Admins = [],
            Algorithms = [DefaultAlgorithm(kind, hasRules: run.IsGiven(Rules))],
            Paths = [],
        };
        var given = Over(run, defaults, kind);
        if (!run.IsGiven(_paths))
            given = given with { Paths = PolicyInputs.ReadPaths([.. given.Algorithms.SelectMany(PathsOf).Distinct()]) };

        // The dealer refuses hardened paths itself.
        given = kind.Custody() == KeyCustody.Dealt ? given : WithUsablePaths(run, given, kind);
        given = WithUsableAlgorithms(run, given, kind);
        var policy = PolicyInputs.Checked(kind.Algorithms().IsEmpty ? given with { Algorithms = [], Paths = [] } : given);
        NewRules.Check(run, policy, run.Get(Rules));
        return IdlePermits.Find(policy, kind) is var (why, hint) ? throw CommandEndedException.Usage(why, hint) : policy;

        string[] PathsOf(SigningAlgorithm algorithm) =>
            algorithm.Family() is SignOnlyFamily family ? [family.PatternOf(hardened: kind.Custody() == KeyCustody.Copied)] : defaultPaths;
    }

    /// <summary>A policy with what the options give in the place of its own.</summary>
    public KeyPolicy Over(Invocation run, KeyPolicy policy, KeyKind kind)
    {
        var algorithms = GivenAlgorithms(run);
        var admins = run.IsGiven(_admins) ? PolicyInputs.ReadAdmins(run.Get(_admins)) : policy.Admins;
        return policy with
        {
            Quorum = run.IsGiven(_quorum) ? run.Get(_quorum) : policy.Quorum,
            Admins = admins,
            Names = AdminNames.Read(run.Get(_names), admins, policy),
            TokenNames = run.IsGiven(_tokens) ? PolicyInputs.ReadTokenNames(run.Get(_tokens)) : policy.TokenNames,
            Passkeys = PolicyInputs.KeptPasskeys(policy, admins),
            OwnPasskeys = policy.WithOwnPasskeys(admins.SelectMany(policy.OwnPasskeysOf)).OwnPasskeys,
            Algorithms = algorithms.IsEmpty ? policy.Algorithms : algorithms,
            Paths = run.IsGiven(_paths) ? PolicyInputs.ReadPaths(run.Get(_paths)) : policy.Paths,
            Permissions = run.IsGiven(_clients) ? PermitOption.Read(run.Get(_clients), kind) : policy.Permissions,
            Rules = run.Get(Rules) is { } file ? RuleFile.Read(file, policy.Rules) : policy.Rules,
            Refresh = run.Get(Refresh) ?? policy.Refresh,
        };
    }

    /// <summary>Checks the algorithms that were given; those that a policy had before are not this command's business.</summary>
    public KeyPolicy WithUsableAlgorithms(Invocation run, KeyPolicy policy, KeyKind kind) =>
        run.IsGiven(_algorithms) ? policy with { Algorithms = KindLimits.Usable(run, kind, policy.Algorithms) } : policy;

    /// <summary>The same for paths.</summary>
    public KeyPolicy WithUsablePaths(Invocation run, KeyPolicy policy, KeyKind kind) =>
        run.IsGiven(_paths) && !kind.Algorithms().IsEmpty ? policy with { Paths = KindLimits.Usable(run, kind, policy.Paths) } : policy;

    // Rules can't judge raw messages.
    private static SigningAlgorithm DefaultAlgorithm(KeyKind kind, bool hasRules) =>
        kind.Algorithm() is { } raw and not SigningAlgorithm.EcdsaSecp256k1
            ? kind.Algorithms().FirstOrDefault(one => hasRules && one.Family() is SignOnlyFamily, raw)
            : SigningAlgorithm.EthereumTransaction;

    private static string Default(bool isFirst, string first) => $"[default: {(isFirst ? first : "as before")}]";
}
