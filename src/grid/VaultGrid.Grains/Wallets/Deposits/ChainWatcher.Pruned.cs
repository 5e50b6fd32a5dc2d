namespace VaultGrid.Grains.Wallets;

// A rescan's way through blocks that the nodes have pruned.
internal sealed partial class ChainWatcher
{
    // A node takes a request of at most 32 MiB.
    private const int AddressesInScan = 250_000;

    // Only deposit addresses are searched: without its transaction, a coin on the account's own could be change.
    // A coin gets the id that its block gives it, so a later rescan with the block counts nothing twice.
    private async Task<Refusal?> SkipPrunedAsync(Rescan rescan, Refusal unread, CancellationToken cancellationToken)
    {
        if (chain.PrunedHistory is not { } pruned)
            return unread;
        if (!(await pruned.OldestBlockAsync(cancellationToken)).Is(out var oldest, out _) || oldest <= rescan.Next)
            return unread;

        var (after, through) = ("", Math.Min(oldest - 1, _state.Tip.Number));
        while (await store.ListAddressesAsync(rescan.Account, after, AddressesInScan, cancellationToken) is [.., var last] page)
        {
            var scanned = await pruned.UnspentActivityAsync(page.Select(one => one.Address), rescan.Next, through, cancellationToken);
            if (!scanned.Is(out var blocks, out var refusal))
                return refusal;
            foreach (var block in blocks)
            {
                if (await RecordAsync(block, Visit() with { Account = rescan.Account }, cancellationToken) is { } unrecorded)
                    return unrecorded;
            }

            after = last.Reference!;
        }

        return await ChangeAsync(change =>
        {
            Advance(change, rescan, through + 1);
            change.Raise("pruned", $"blocks {rescan.Next} to {through} are pruned: a rescan found only the unspent deposits there");
        });
    }
}
