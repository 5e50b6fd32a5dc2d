using System.Collections.Concurrent;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Brings a signed freeze to the grid, and collects the holders' receipts.</summary>
internal static class KeyFreezing
{
    public const string Unproved = "the grid says that it has taken the freeze, but nothing proves that while the key can't be verified";

    public static Task<NamedKey> FindAsync(Invocation run, LocatedKey key) =>
        key.Shared is { } shared ? NamedKey.VerifyAsync(run, shared) : NamedKey.FindAsync(run, key.Cluster, key.Name);

    public static async Task<FreezeReceipts> SendAsync(Invocation run, KeyToFreeze key, KeyFreeze freeze)
    {
        _ = FreezeCheck.Under(key.Policy, freeze).OrEnd();

        // A site that keeps the freeze from any holder has not served, and the next is asked.
        ConcurrentQueue<FreezeReceipts> tooFew = [];
        try
        {
            return await run.Sites.AnyAsync(async () =>
            {
                var receipts = await SendToOneAsync(run, key, freeze);
                if (receipts.StopsSigning)
                    return receipts;
                tooFew.Enqueue(receipts);
                throw CommandEndedException.Refused(new Refusal(RefusalCode.GridUnverified, receipts.Summary));
            });
        }
        catch (CommandEndedException) when (!tooFew.IsEmpty)
        {
            return tooFew.MaxBy(receipts => receipts.Confirmed.Count)!;
        }
    }

    private static async Task<FreezeReceipts> SendToOneAsync(Invocation run, KeyToFreeze key, KeyFreeze freeze)
    {
        var told = await run.Grid.FreezeKeyAsync(key.Clusters[0], key.Key, FreezeSubmission.Of(freeze), run.Cancellation).OrEnd();
        if (key.IsHearsay)
            return new FreezeReceipts([], [], OthersAreTooFew: false);
        if (run.VerifierOrWarn() is { } verifier)
            return await verifier.ConfirmFreezeAsync(freeze, key.Clusters, key.Holders, run.Cancellation);
        var holders = told.Items.SelectMany(status => status.Holders.Concat(status.Lacking)).Concat(key.Holders);
        return await FreezeReceipts.AskAsync(run.Grid, freeze, holders, run.GridAuthorities, run.Now, run.Cancellation);
    }
}
