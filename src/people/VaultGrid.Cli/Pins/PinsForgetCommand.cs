using VaultGrid.Client;

namespace VaultGrid.Cli.Pins;

/// <summary>The only way in which pins go back. Administrators are never forgotten: that takes a new file.</summary>
internal sealed class PinsForgetCommand()
    : LeafCommand("forget", "Remove a pin that is no longer true", "vaultgrid pins forget --cluster 1")
{
    private readonly Option<ClusterId> _cluster = Inputs
        .Cluster()
        .With(required: false, "A cluster that was formed anew: forgets the members and the keys' policies");
    private readonly Option<bool> _keepPolicies = Inputs.Flag(
        "--keep-policies",
        "With --cluster: forgets only the members, so that no key comes back under an older policy unnoticed"
    );
    private readonly Option<Hash256?> _key = Inputs.Hash("--key-hash", "A key whose name now belongs to another key");
    private readonly Option<string?> _account = Inputs.Optional(
        "--account NAME",
        "A wallet account that was opened anew with another address"
    );

    protected override Task<Report> RunAsync(Invocation run)
    {
        if (new Option[] { _cluster, _key, _account }.Count(run.IsGiven) != 1)
            throw CommandEndedException.Usage("give one of --cluster, --key-hash and --account");
        var pins = PinsCommands.Need(run);
        var before = GridPins.ToUtf8(pins.Current);
        pins.Update(current => Forget(run, current));
        PinsCommands.CheckSaved(pins);
        return before.AsSpan().SequenceEqual(GridPins.ToUtf8(pins.Current))
            ? throw CommandEndedException.Usage("the file has no such pin", "'vaultgrid pins show' lists them")
            : Task.FromResult(PinsText.Report(pins.Current));
    }

    // A restored key keeps its name and its birth record, but may come back under an older policy.
    private static ClusterPins FormedAnew(ClusterPins cluster, bool keepsPolicies) =>
        cluster with
        {
            Membership = null,
            Devices = [.. cluster.Devices.Select(device => device with { Member = false })],
            Keys = keepsPolicies ? cluster.Keys : [.. cluster.Keys.Select(key => key with { Policy = null })],
        };

    private PinSet Forget(Invocation run, PinSet pins) =>
        pins with
        {
            Accounts = [.. pins.Accounts.Where(account => account.Name != run.Get(_account))],
            Clusters =
            [
                .. pins.Clusters.Select(cluster =>
                    run.IsGiven(_cluster) && cluster.Cluster == run.Get(_cluster)
                        ? FormedAnew(cluster, run.Get(_keepPolicies))
                        : cluster with
                        {
                            Keys = [.. cluster.Keys.Where(key => key.Key != run.Get(_key))],
                        }
                ),
            ],
        };
}
