using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Stands in for a block's traces: what a watched address has gained in the block, less what its transfers explain, was paid by contracts.
/// </summary>
internal sealed class UnexplainedCoin(ChainLink chain, IDepositStore store)
{
    private const string BalancePosition = "balance in block ",
        CallPosition = "call ";

    // A hiccup should leave no gap, and states that were pruned must not stop the watcher.
    private const int Tries = 3;

    private int _failures;

    /// <summary>
    /// True where one is from a balance and the other from a trace of the same block and address: they tell the same coin.
    /// </summary>
    public static bool Overlap(Movement one, Movement other) =>
        (one.Account, one.Address, one.Block) == (other.Account, other.Address, other.Block)
        && ((Is(one, BalancePosition) && Is(other, CallPosition)) || (Is(one, CallPosition) && Is(other, BalancePosition)));

    /// <summary>The block with a transfer for each such gain. It still lacks traces unless all balances are then explained.</summary>
    public async Task<Outcome<BlockActivity>> CompleteAsync(BlockActivity block, CancellationToken cancellationToken)
    {
        if (block is not { LacksTraces: true, LacksReceipts: false } || chain.BalanceHistory is not { } history)
            return block;
        var most = history.MaxAddresses;
        var watched = await store.ListWatchedAsync(chain.Id, most + 1, cancellationToken);
        if (watched.Count > most)
            return block;

        var completed = await CompareAsync(history, block, [.. watched.Distinct()], cancellationToken);
        _failures = completed.Refusal is null ? 0 : Math.Min(_failures + 1, Tries);
        return _failures == Tries ? block : completed;
    }

    private static bool Is(Movement movement, string position) => movement.Position.StartsWith(position, StringComparison.Ordinal);

    private static async Task<Outcome<BlockActivity>> CompareAsync(
        IBalanceHistory history,
        BlockActivity block,
        List<string> addresses,
        CancellationToken cancellationToken
    )
    {
        if (!(await history.BalancesAsync(addresses, block.ParentHash, cancellationToken)).Is(out var opening, out var refusal))
            return refusal;
        if (!(await history.BalancesAsync(addresses, block.Hash, cancellationToken)).Is(out var closing, out refusal))
            return refusal;

        var ofCoin = block.Transfers.Where(transfer => transfer.Contract is null).ToList();
        var came = ofCoin.ToLookup(transfer => transfer.To, transfer => transfer.Amount);
        var went = ofCoin.ToLookup(transfer => transfer.From, transfer => transfer.Amount);
        var (transfers, hasLoss) = (block.Transfers.ToList(), false);
        foreach (var (address, before, after) in addresses.Zip(opening, closing))
        {
            // An unexplained loss may hide a smaller deposit.
            if (!went[address].Append(after).Total().TrySubtract(came[address].Append(before).Total(), out var gain))
                hasLoss = true;
            else if (!gain.IsZero)
                transfers.Add(new(null, $"{BalancePosition}{block.Number}", null, address, gain));
        }

        return block with
        {
            Transfers = transfers,
            LacksTraces = hasLoss,
        };
    }
}
