namespace VaultGrid.Grains.Wallets;

// Which blocks the chain keeps: reorganisations, and finality.
internal sealed partial class ChainWatcher
{
    private const string DeepReorganisation = "deep-reorganisation";

    private async Task<Refusal?> ReorganiseAsync(ulong top, CancellationToken cancellationToken)
    {
        top = Math.Min(top, _state.Tip.Number);
        if (!(await FindForkAsync(top, cancellationToken)).Is(out var fork, out var refusal))
            return refusal;

        // The nodes have changed their mind between two questions.
        if (fork.Number == top)
            return null;
        if (fork.Number >= _state.Final)
            return await ChangeAsync(visit: null, change => UndoAsync(change, fork, Head!.Value, cancellationToken));

        var alarm = $"the chain has lost the blocks from {fork.Number + 1} on, and those through {_state.Final} were final";
        return await ChangeAsync(change =>
        {
            change.State = change.State with { Alarm = alarm };
            change.Raise(DeepReorganisation, alarm);
        });
    }

    // The newest kept block that the nodes still have, by bisection. Below the kept hashes, the nodes are believed.
    private async Task<Outcome<ChainBlock>> FindForkAsync(ulong top, CancellationToken cancellationToken)
    {
        var (low, high) = (0ul, top);
        while (low < high)
        {
            var middle = high - ((high - low) / 2);
            var kept = await store.FindBlockUpToAsync(chain.Id, middle, cancellationToken);
            var now = kept?.Hash;
            if (kept is not null && !(await chain.BlockHashAsync(kept.Number)).Is(out now, out var refusal))
                return refusal;
            (low, high) = now == kept?.Hash ? (middle, high) : (low, middle - 1);
        }

        return await store.FindBlockUpToAsync(chain.Id, low, cancellationToken) is { } same
            ? same
            : (await chain.BlockHashAsync(low)).Then<ChainBlock>(hash => new ChainBlock(low, hash));
    }

    private async Task<bool> UndoAsync(WatchChange change, ChainBlock fork, ulong head, CancellationToken cancellationToken)
    {
        _epoch++;
        change.State = change.State with { Tip = fork, Final = Math.Min(_state.Final, fork.Number) };
        change.List(_state.Unread.Without(new(fork.Number + 1, ulong.MaxValue), _ => true));
        await Book.UndoAsync(change, fork.Number, deadline: head, cancellationToken);
        return true;
    }

    // True where there is more to settle at once.
    private async Task<Outcome<bool>> SettleAsync(CancellationToken cancellationToken)
    {
        if (!(await chain.Watch.FinalHeightAsync()).Is(out var named, out var refusal))
            return refusal;
        var reached = Math.Max(_state.Final, Math.Min(named, _state.Tip.Number));

        // No parent hash ties the blocks before a gap to those behind it, so they are compared with the chain first.
        var final = Gaps.Select(gap => gap.From - 1).Where(edge => edge > _state.Final).Append(reached).Min();
        ChainBlock? settled = null;
        if (final > _state.Final)
        {
            // A height alone may be that of another branch than the one that was read.
            if (!(await chain.BlockHashAsync(final)).Is(out var hash, out refusal))
                return refusal;
            if (await store.FindBlockAsync(chain.Id, final, cancellationToken) is { } kept && kept != hash)
                return await ReorganiseAsync(final, cancellationToken) is { } unresolved ? unresolved : false;
            settled = new(final, hash);
        }

        Outcome<bool> isUnsettled = false;
        refusal = await ChangeAsync(visit: null, async change =>
        {
            change.State = change.State with { Final = final };
            if (settled is not null)
                change.Keep(settled);
            isUnsettled = await SettleDueAsync(change, cancellationToken);
            return isUnsettled.Refusal is null && (settled is not null || change.Movements.Count > 0);
        });
        return refusal is null ? isUnsettled.Then<bool>(hasMore => hasMore || final < reached) : refusal;
    }

    // True where more may be due.
    private async Task<Outcome<bool>> SettleDueAsync(WatchChange change, CancellationToken cancellationToken)
    {
        var due = await store.ListDueAsync(chain.Id, change.State.Final, MovementBook.SettledAtOnce, cancellationToken);
        var reread = chain.BalanceHistory is { } history
            ? await new FinalBalanceCheck(history, _books, _state).UnconfirmedAsync(due, cancellationToken)
            : new List<Movement>();
        if (!reread.Is(out var unconfirmed, out var refusal))
            return refusal;
        foreach (var deposit in unconfirmed)
            Retract(change, deposit);
        await Book.SettleAsync(change, [.. due.Except(unconfirmed)], cancellationToken);
        return due.Count == MovementBook.SettledAtOnce;
    }

    // Its block is read anew. A reading that is under way has counted the deposit, and is void.
    private void Retract(WatchChange change, Movement deposit)
    {
        _epoch++;
        change.Move(deposit, MovementState.Lost);
        var block = deposit.Block.Number;
        ListFailure(change, new(block, block, UnreadCause.Balances, $"the balance of {deposit.Address} didn't hold at a later reading"));
    }
}
