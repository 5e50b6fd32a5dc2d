using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Pins;

internal sealed class PinsUpdateCommand()
    : LeafCommand(
        "update",
        "Verify and pin each cluster and key that you can see: before the file is handed out",
        "vaultgrid pins update --pins pins.json"
    )
{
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
                await KnownFreezes.FollowAsync(run, cluster, key.Key, key.PolicyDocument);
            }
        }

        if (pins.Current.HasSeveralSites)
            await PinSharedKeysAsync(run, verifier);

        PinsCommands.CheckSaved(pins);
        await Backups.RecoveryUpkeep.FollowAsync(run, key: null);
        return PinsText.Report(pins.Current);
    }

    // Other sites' clusters come into the pins with the keys that they hold. A name that is pinned can't be given to a site's own key.
    private static async Task PinSharedKeysAsync(Invocation run, GridVerifier verifier)
    {
        var keys = await Listing.AllAsync(page => run.Grid.SharedKeys.ListAsync(page, run.Cancellation), new SharedKeyQuery()).OrEnd();
        foreach (var key in keys.Where(key => key.State == "in-use"))
            _ = (await verifier.VerifyKeyAsync(key, null, run.Cancellation)).OrEnd(key.KeyId.ToString());
    }
}
