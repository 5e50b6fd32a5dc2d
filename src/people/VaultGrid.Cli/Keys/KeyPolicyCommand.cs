using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request to replace a key's policy and, beside it, the next policy. The quorum in force approves it.</summary>
internal sealed class KeyPolicyCommand : ExistingKeyVerb
{
    private readonly PolicyOptions _policy = new(isFirst: false);
    private readonly Option<string?> _swap = AdminSwap.Option();
    private readonly Option<bool> _noRules = Inputs.Flag("--no-rules", "The key signs whatever the quorum approves");
    private readonly Option<bool> _nobody = Inputs.Flag("--permit-nobody", "No client may use the key without approvals from now on");
    private readonly Option<bool> _never = Inputs.Flag("--refresh-never", "Shares are refreshed only when administrators approve");
    private readonly Option<bool> _keeps = Inputs.Flag(
        "--keep-requests",
        "Open signing requests stay open, and the new policy judges them"
    );
    private readonly KeyInForce _inForce = new();
    private readonly RequestOptions _request = new();

    public KeyPolicyCommand(string name, string example, KeyCustody? only = null)
        : base(name, "Write the request to change a key's policy; what isn't given stays", example, only)
    {
        Offer(ForPolicies, [.. _policy.Common, _swap, _nobody, _policy.Rules, _noRules, _keeps]);
        Offer([KeyCustody.Shared], [_policy.Refresh, _never]);
        Offer(ForPolicies, [.. _inForce.All, .. _request.All]);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        CheckEither(run, _policy.Rules, _noRules);
        CheckEither(run, _policy.Clients, _nobody);
        CheckEither(run, _policy.Refresh, _never);
        var located = await Key.LocateForRequestAsync(run);
        if (located.Custody == KeyCustody.Domain)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.InputUnsupported.Name(),
                "a Domain has no policy: the claims in clients' certificates say who may use it",
                "grant one with 'vaultgrid ca issue DIR client NAME --claim ID=sign', and withdraw it with 'vaultgrid ca revoke'"
            );
        var key = await _inForce.ReadAsync(run, located.Cluster, located.Name, located.Shared);
        CheckOptions(run, key.Kind.Custody());

        var given = _policy.WithUsablePaths(
            run,
            _policy.Over(run, Unchanged(run, AdminSwap.Read(run.Get(_swap))?.In(key.Policy) ?? key.Policy), key.Kind),
            key.Kind
        );
        var usable = key.KnownKind is { } kind ? _policy.WithUsableAlgorithms(run, given, kind) : given;
        var next = usable.Following(key.Policy, run.Get(_keeps)).OrEnd();
        NewRules.Check(run, next, run.Get(_policy.Rules), key.Policy);
        NoteLost(run, key.Policy, next);
        if (run.IsGiven(_policy.Clients) && IdlePermits.Find(next, key.Kind) is var (why, hint))
            run.Screen.Progress($"warning: {why}; {hint}");
        return await _request.WriteChangeAsync(run, located.Cluster, key, next);
    }

    private static void CheckEither(Invocation run, Option setting, Option<bool> clearing)
    {
        if (run.IsGiven(setting) && run.Get(clearing))
            throw CommandEndedException.Usage($"give {setting.Name} or {clearing.Name}, not both");
    }

    // The next policy before the options that set something.
    private KeyPolicy Unchanged(Invocation run, KeyPolicy before) =>
        before with
        {
            Permissions = run.Get(_nobody) || run.Get(_noRules) ? [] : before.Permissions,
            Rules = run.Get(_noRules) ? null : before.Rules,
            Refresh = run.Get(_never) ? null : before.Refresh,
        };

    // A policy is replaced as a whole: who only wanted to add an account would lock all others.
    private static void NoteLost(Invocation run, KeyPolicy inForce, KeyPolicy next)
    {
        string[] lost =
        [
            .. inForce.Algorithms.Where(algorithm => !next.Allows(algorithm)).Select(algorithm => algorithm.Name()),
            .. inForce.Paths.Except(next.Paths).Select(path => path.ToString()),
        ];
        if (lost.Length > 0)
            run.Screen.Progress(
                $"note: the policy in force allows more, which this one doesn't list: {string.Join(", ", lost)}; coins there stay until a policy allows it again"
            );
    }
}
