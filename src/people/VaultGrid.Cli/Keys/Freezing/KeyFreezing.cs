using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Brings a signed freeze to the grid, and collects the holders' receipts.</summary>
internal static class KeyFreezing
{
    public static Task<NamedKey> FindAsync(Invocation run, LocatedKey key) =>
        key.Shared is { } shared ? NamedKey.VerifyAsync(run, shared) : NamedKey.FindAsync(run, key.Cluster, key.Name);

    public static async Task<FreezeReceipts> SendAsync(Invocation run, ClusterId cluster, NamedKey key, KeyFreeze freeze)
    {
        _ = FreezeCheck.Under(key.Policy, freeze).OrEnd();

        // A site that keeps the freeze from the holders has not served, and the next is asked.
        FreezeReceipts? tooFew = null;
        try
        {
            return await run.Sites.AnyAsync(async () =>
            {
                var receipts = await SendToOneAsync(run, cluster, key, freeze);
                if (receipts.StopsSigning)
                    return receipts;
                tooFew = receipts;
                throw CommandEndedException.Refused(new Refusal(RefusalCode.GridUnverified, receipts.Summary));
            });
        }
        catch (CommandEndedException) when (tooFew is not null)
        {
            return tooFew;
        }
    }

    private static async Task<FreezeReceipts> SendToOneAsync(Invocation run, ClusterId cluster, NamedKey key, KeyFreeze freeze)
    {
        var told = await run.Grid.FreezeKeyAsync(cluster, key.Key, FreezeSubmission.Of(freeze), run.Cancellation).OrEnd();
        if (run.VerifierOrWarn() is { } verifier)
            return await verifier.ConfirmFreezeAsync(freeze, key.Clusters?.All ?? [cluster], run.Cancellation);
        var holders = told.Items.SelectMany(status => status.Holders.Concat(status.Lacking));
        return await FreezeReceipts.AskAsync(run.Grid, freeze, holders, run.GridAuthorities, run.Now, run.Cancellation);
    }
}
