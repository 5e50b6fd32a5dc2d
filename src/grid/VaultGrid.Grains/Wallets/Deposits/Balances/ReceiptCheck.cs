using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Reads a block a second time where a movement rests on its receipts alone. No balance is compared with a token's log, and a false fee
/// or payment would be room for a deposit by the balance.
/// </summary>
internal static class ReceiptCheck
{
    /// <summary>The same findings, or else none and the block as unread.</summary>
    public static async Task<BlockFindings> ConfirmAsync(
        BlockFindings findings,
        BlockActivity block,
        IBalanceHistory history,
        CancellationToken cancellationToken
    )
    {
        var addresses = findings.Movements.Where(one => !HasTwoSources(one)).Select(one => one.Address).Distinct().ToList();
        if (addresses.Count == 0)
            return findings;
        if (!(await history.UntracedAsync(block.Number, cancellationToken)).Is(out var again, out var refusal))
            return Unread(refusal.Detail);

        var differing = Untraced(block).Except(Untraced(again)).Concat(block.LacksReceipts ? [] : Untraced(again).Except(Untraced(block)));
        return addresses.Intersect(differing.SelectMany(transfer => new[] { transfer.From, transfer.To })).FirstOrDefault() is { } address
            ? Unread($"two readings differ in what block {block.Number} moves on {address}")
            : findings;

        BlockFindings Unread(string why) => new([], new(block.Number, block.Number, UnreadCause.Receipts, why), []);
    }

    private static bool HasTwoSources(Movement movement) => CoinClaims.IsCoinDeposit(movement) && !CoinClaims.IsByBalance(movement);

    private static IEnumerable<ValueTransfer> Untraced(BlockActivity block) =>
        block.Transfers.Where(transfer => !TransferPlaces.Is(transfer.Position, TransferPlaces.Call));
}
