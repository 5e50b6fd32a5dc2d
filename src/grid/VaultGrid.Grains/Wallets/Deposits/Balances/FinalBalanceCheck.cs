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
            // One wrong answer takes no deposit back either.
            if (await HoldsAsync(deposit, cancellationToken) is { Refusal: null, Value: true })
                continue;
            var again = await HoldsAsync(deposit, cancellationToken);
            if (again.Refusal is { Code: RefusalCode.ChainUnavailable } silence)
                return silence with { Detail = $"the balance of {deposit.Address} can't be read again ({silence.Detail})" };
            if (again is not { Refusal: null, Value: true })
                unconfirmed.Add(deposit);
        }

        return unconfirmed;
    }

    private async Task<Outcome<bool>> HoldsAsync(Movement deposit, CancellationToken cancellationToken)
    {
        var asked = await history.BalancesAsync([deposit.Address], deposit.Block, cancellationToken);
        if (asked.Refusal?.Code != RefusalCode.ChainRefused)
            return asked.Then<bool>(balances => balances[0] == deposit.BalanceAfter);

        // Its state is pruned, so the tip's must cover the books. Where those may lack a sweep, the first two readings stand.
        if (watch.Unread.Exists(entry => entry.Cause < UnreadCause.Traces && entry.Through > deposit.Block.Number))
            return true;
        if (!(await history.BalancesAsync([deposit.Address], watch.Tip, cancellationToken)).Is(out var newest, out var refusal))
            return refusal;
        return (await books.ShortfallAsync(AddressBooks.PlaceOf(deposit), watch.Tip.Number, newest[0], cancellationToken)).IsZero;
    }
}
