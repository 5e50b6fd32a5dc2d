using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Pins;

internal sealed class PinsUpdateCommand : LeafCommand
{
    public PinsUpdateCommand()
        : base(
            "update",
            "Verify and pin each cluster and key that you can see: before the file is handed out",
            "vaultgrid pins update --pins pins.json"
        ) { }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (pins, verifier) = (PinsCommands.Need(run), run.Verifier!);
        foreach (var cluster in (await run.Grid.GetGridAsync(run.Cancellation).OrEnd()).Clusters.Select(line => line.Cluster))
        {
            _ = await verifier.GetClusterAsync(cluster, run.Cancellation).OrEnd();
            foreach (var key in await KeyText.AllAsync(run, cluster))
            {
                var stated = await verifier.VerifyKeyAsync(cluster, key.KeyId, key, run.Cancellation);
                _ = stated.OrEnd($"{cluster}/{key.KeyId}");
            }
        }

        PinsCommands.CheckSaved(pins);
        return PinsText.Report(pins.Current);
    }
}
