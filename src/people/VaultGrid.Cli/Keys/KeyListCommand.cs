using System.CommandLine;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

internal sealed class KeyListCommand : LeafCommand
{
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();

    public KeyListCommand()
        : base("list", "List the keys that you have rights on, of one cluster or of all", "vaultgrid key list --cluster 1")
    {
        _cluster.Required = false;
        Options.Add(_cluster);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var clusters = run.IsGiven(_cluster)
            ? [run.Get(_cluster)]
            : (await run.Grid.GetGridAsync(run.Cancellation).OrEnd()).Clusters.Select(line => line.Cluster);
        var keys = new List<KeyStatus>();
        foreach (var cluster in clusters)
            keys.AddRange(await KeyText.AllAsync(run, cluster));
        return KeyText.Report(keys);
    }
}
