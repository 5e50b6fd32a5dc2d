using System.Collections.Concurrent;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Keys;

/// <summary>Brings a signed freeze to the grid, and collects the holders' receipts.</summary>
internal static class KeyFreezing
{
    public const string Unproved = "the grid says that it has taken the freeze, but nothing proves that while the key can't be verified";

    public static Task<NamedKey> FindAsync(Invocation run, LocatedKey key) =>
        key.Shared is { } shared ? NamedKey.VerifyAsync(run, shared) : NamedKey.FindAsync(run, key.Cluster, key.Name);

    /// <summary>
    /// Signs and sends on the grid's word, so that the silo stops before any holder is waited for. The key is verified meanwhile.
    /// </summary>
    public static async Task<(KeyToFreeze Key, FreezeReceipts Receipts)> FreezeAsync(
        Invocation run,
        KeyReference? reference,
        RoleCertificate signer,
        Func<Task<NamedKey>> verify,
        Func<KeyToFreeze, KeyFreeze> sign
    )
    {
        if (await KeyToFreeze.ClaimedAsync(run, reference, signer) is not { } claimed)
            return await SignAndSendAsync(KeyToFreeze.Of(await verify()));

        var freeze = sign(claimed);
        var sent = run.Sites.AnyAsync(() => BringAsync(run, claimed, freeze));
        try
        {
            var key = await claimed.VerifyAsync(run, verify);
            return key.Key == claimed.Key ? (key, await SendAsync(run, key, freeze, new([sent]))) : await SignAndSendAsync(key);
        }
        finally
        {
            await ((Task)sent).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        async Task<(KeyToFreeze, FreezeReceipts)> SignAndSendAsync(KeyToFreeze key) =>
            (key, await SendAsync(run, key, sign(key), sent: []));
    }

    private static Task<KeyFreezes> BringAsync(Invocation run, KeyToFreeze key, KeyFreeze freeze) =>
        run.Grid.FreezeKeyAsync(key.Clusters[0], key.Key, FreezeSubmission.Of(freeze), run.Cancellation).OrEnd();

    // A call that is under way stands for the first site's.
    private static async Task<FreezeReceipts> SendAsync(
        Invocation run,
        KeyToFreeze key,
        KeyFreeze freeze,
        ConcurrentQueue<Task<KeyFreezes>> sent
    )
    {
        _ = FreezeCheck.Under(key.Policy, freeze).OrEnd();

        // A site that keeps the freeze from any holder has not served, and the next is asked.
        ConcurrentQueue<FreezeReceipts> tooFew = [];
        try
        {
            return await run.Sites.AnyAsync(async () =>
            {
                var receipts = await ConfirmAsync(
                    run,
                    key,
                    freeze,
                    await (sent.TryDequeue(out var first) ? first : BringAsync(run, key, freeze))
                );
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

    private static async Task<FreezeReceipts> ConfirmAsync(Invocation run, KeyToFreeze key, KeyFreeze freeze, KeyFreezes told)
    {
        if (key.IsHearsay)
            return new FreezeReceipts([], [], OthersAreTooFew: false);
        if (run.VerifierOrWarn() is { } verifier)
            return await verifier.ConfirmFreezeAsync(freeze, key.Clusters, key.Holders, run.Cancellation);
        var holders = told.Items.SelectMany(status => status.Holders.Concat(status.Lacking)).Concat(key.Holders);
        return await FreezeReceipts.AskAsync(run.Grid, freeze, holders, run.GridAuthorities, run.Now, run.Cancellation);
    }
}
