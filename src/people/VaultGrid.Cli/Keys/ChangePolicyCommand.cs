using System.CommandLine;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request to replace a key's policy and, beside it, the next policy. The quorum in force approves it.</summary>
internal sealed class ChangePolicyCommand : LeafCommand
{
    private readonly Argument<KeyId> _key = Inputs.KeyArgument();
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly Option<int> _quorum = PolicyInputs.Quorum();
    private readonly Option<string[]> _keyAdmins = PolicyInputs.Admins();
    private readonly Option<string[]> _algorithms = PolicyInputs.Algorithms();
    private readonly Option<string[]> _paths = PolicyInputs.Paths();
    private readonly Option<string?> _rules = PolicyInputs.Rules();
    private readonly Option<bool> _noRules = new("--no-rules")
    {
        Description = "The key signs whatever its quorum approves; else its rules stay where --rules gives no others",
    };
    private readonly Option<string[]> _clients = PermitOption.Option();
    private readonly KeyInForce _inForce = new();
    private readonly RequestOptions _request = new();

    public ChangePolicyCommand(string name, string example)
        : base(name, "Write the request to replace a key's policy", example)
    {
        Arguments.Add(_key);
        foreach (
            var option in new Option[] { _cluster, _quorum, _keyAdmins, _algorithms, _paths, _rules, _noRules, _clients }
                .Concat(_inForce.All)
                .Concat(_request.All)
        )
            Options.Add(option);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_noRules) && run.Get(_rules) is not null)
            throw CommandEndedException.Usage("give --rules or --no-rules, not both");
        var (cluster, keyId) = (run.Get(_cluster), run.Get(_key));
        var key = await _inForce.ReadAsync(run, cluster, keyId);
        var (inForce, admins) = (key.Policy, PolicyInputs.ReadAdmins(run.Get(_keyAdmins)));
        var next = PolicyInputs.Checked(
            new KeyPolicy
            {
                KeyId = keyId,
                Number = inForce.Number + 1,
                Predecessor = inForce.Hash(),
                Quorum = run.Get(_quorum),
                Admins = admins,
                Passkeys = PolicyInputs.KeptPasskeys(inForce, admins),
                Algorithms = PolicyInputs.ReadAlgorithms(run.Get(_algorithms)),
                Paths = PolicyInputs.ReadPaths(run.Get(_paths)),
                Permissions =
                    run.Get(_clients) is { Length: > 0 } clients ? PermitOption.Read(clients, KeyKind.Bip32)
                    : run.Get(_noRules) ? []
                    : inForce.Permissions,
                Rules =
                    run.Get(_noRules) ? null
                    : run.Get(_rules) is { } rules ? RuleFile.Read(rules)
                    : inForce.Rules,
            }
        );
        _ = next.CheckFollows(inForce).OrEnd();
        NewRules.Check(run, next, run.Get(_rules), inForce);
        NoteLost(run, inForce, next);
        return await _request.WriteChangeAsync(run, cluster, key, next);
    }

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
