using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Clusters;

internal sealed class ClusterKeysCommand()
    : LeafCommand("keys", "List a cluster's keys and which nodes hold them", "vaultgrid cluster keys 1")
{
    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();

    protected override async Task<Report> RunAsync(Invocation run) => KeyText.Report(await KeyText.AllAsync(run, run.Get(_cluster)));
}
