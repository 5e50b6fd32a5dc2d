using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Reads a block a second time where a movement rests on its receipts alone, or where they may hide one. No balance is compared with a
/// token's log, and a false fee or payment would be room for a deposit by the balance.
/// </summary>
internal sealed class ReceiptCheck(IBalanceHistory history, MovementFinder finder, BlockActivity block, BlockVisit visit)
{
    /// <summary>The same findings, or else none and the block as unread.</summary>
    public async Task<BlockFindings> ConfirmAsync(BlockFindings findings, CancellationToken cancellationToken)
    {
        var mayHide = await MayHideAsync(cancellationToken);
        if (!mayHide && findings.Movements.TrueForAll(HasTwoSources))
            return findings;
        if (!(await history.UntracedAsync(block.Number, cancellationToken)).Is(out var again, out var refusal))
            return Unread(refusal.Detail);
        if (mayHide && again is { LacksReceipts: true, Unread: { } part })
            return Unread(part.Detail);

        var differing = Untraced(block).Except(Untraced(again)).Concat(block.LacksReceipts ? [] : Untraced(again).Except(Untraced(block)));
        var parties = differing.SelectMany(transfer => new[] { transfer.From, transfer.To });

        // Neither reading has traced a transaction that the first called reverted.
        var revived = mayHide ? again.Succeeded.Except(block.Succeeded).ToHashSet() : [];
        var payees = block.Payees.Where(payee => revived.Contains(payee.Transaction)).Select(payee => payee.Address);
        return await FirstWatchedAsync(parties.Concat(payees), cancellationToken) is { } address
            ? Unread($"two readings differ in what block {block.Number} moves on {address}")
            : findings;

        BlockFindings Unread(string why) => new([], new(block.Number, block.Number, UnreadCause.Receipts, why), []);
    }

    private static bool HasTwoSources(Movement movement) => CoinClaims.IsCoinDeposit(movement) && !CoinClaims.IsByBalance(movement);

    private static IEnumerable<ValueTransfer> Untraced(BlockActivity reading) =>
        reading.Transfers.Where(transfer => !TransferPlaces.Is(transfer.Position, TransferPlaces.Call));

    // The header and the transactions come in another answer than the receipts. A block that lacks some is read again anyway.
    private async Task<bool> MayHideAsync(CancellationToken cancellationToken)
    {
        if (block.LacksReceipts)
            return false;
        HashSet<(string? Transaction, string? Address)> unpaid = [.. block.Payees];
        unpaid.ExceptWith(block.Transfers.Select(transfer => (transfer.Transaction, transfer.To)));
        return block.MayLackLogs || await FirstWatchedAsync(unpaid.Select(payee => payee.Address), cancellationToken) is not null;
    }

    private async Task<string?> FirstWatchedAsync(IEnumerable<string?> addresses, CancellationToken cancellationToken) =>
        (await finder.WatchersAsync(addresses.OfType<string>(), block.Number, visit, cancellationToken)).FirstOrDefault()?.Address;
}
