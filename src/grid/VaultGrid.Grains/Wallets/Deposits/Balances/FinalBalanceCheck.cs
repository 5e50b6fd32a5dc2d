using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reads the balance behind a deposit again before that is final. A node can be wrong for a while.</summary>
internal sealed class FinalBalanceCheck(IBalanceHistory history, AddressBooks books, ChainWatchState watch)
{
    /// <summary>Those of the due movements whose balances don't hold. Refused while the nodes give no answer.</summary>
    public async Task<Outcome<List<Movement>>> UnconfirmedAsync(IEnumerable<Movement> due, CancellationToken cancellationToken)
    {
        var unconfirmed = new List<Movement>();
        foreach (var deposit in due.Where(one => one is { State: MovementState.Seen, BalanceAfter: not null }))
        {
            if (!(await HoldsAsync(deposit, cancellationToken)).Is(out var holds, out var silence))
                return silence with { Detail = $"the balance of {deposit.Address} can't be read again ({silence.Detail})" };
            if (!holds)
                unconfirmed.Add(deposit);
        }

        return unconfirmed;
    }

    private async Task<Outcome<bool>> HoldsAsync(Movement deposit, CancellationToken cancellationToken)
    {
        var reads = await RepeatedReads.TwiceUnlessExpectedAsync(() => BalanceAfterAsync(deposit, cancellationToken), IsExpected);
        if (reads[^1].Is(out var last, out _) && IsExpected(last))
            return true;

        // Only two unexpected balances revoke the deposit, and only two errors allow the weaker check at the tip.
        var errors = reads.Select(read => read.Refusal).OfType<Refusal>().ToList();
        if (errors.Count == 0)
            return false;
        if (errors.Count < reads.Count)
            return errors[0];
        var atTip = await RepeatedReads.TwiceUnlessExpectedAsync(() => TipCoversAsync(deposit, cancellationToken), covers => covers);
        return atTip[^1];

        bool IsExpected(UInt256 balance) => balance == deposit.BalanceAfter;
    }

    // Its state may be gone for good, so the tip's must cover the books. Where those may lack a sweep, the first two readings stand.
    private async Task<Outcome<bool>> TipCoversAsync(Movement deposit, CancellationToken cancellationToken)
    {
        if (!(await history.BalancesAsync([deposit.Address], watch.Tip, cancellationToken)).Is(out var newest, out var refusal))
            return refusal;
        return watch.Unread.Exists(entry => entry.Cause < UnreadCause.Traces && entry.Through > deposit.Block.Number)
            || (await books.ShortfallAsync(AddressBooks.PlaceOf(deposit), watch.Tip.Number, newest[0], cancellationToken)).IsZero;
    }

    private async Task<Outcome<UInt256>> BalanceAfterAsync(Movement deposit, CancellationToken cancellationToken)
    {
        if (!(await history.BalancesAsync([deposit.Address], deposit.Block, cancellationToken)).Is(out var balances, out var refusal))
            return refusal;
        if (!balances[0].IsZero)
            return balances[0];

        // Some nodes give an empty balance for a state that they have pruned. The block's control shows that.
        if (!(await history.UntracedAsync(deposit.Block.Number, cancellationToken)).Is(out var block, out refusal))
            return refusal;
        var controlled = await new BlockBalances(history, block).ReadAsync([deposit.Address], isExpected: _ => false, cancellationToken);
        return controlled.Then<UInt256>(around => around[deposit.Address].After);
    }
}
