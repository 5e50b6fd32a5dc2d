using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

// Blocks that accounts have asked to be read again. The rescans take turns.
internal sealed partial class ChainWatcher
{
    private int _rescanTurn;

    private ImmutableList<Rescan> Rescanning => _state.Rescans.FindAll(rescan => rescan.Next <= rescan.EndAt(_state.Tip));

    // True where a rescan has got further.
    private async Task<Outcome<bool>> RescanAsync(CancellationToken cancellationToken)
    {
        var running = Rescanning;
        if (running.Count == 0)
            return false;
        var rescan = running[_rescanTurn = (_rescanTurn + 1) % running.Count];
        var surplus = await NamedSurplus.OfAsync(rescan, _books, cancellationToken);
        var (visit, next, trouble) = (Visit() with { Account = rescan.Account, Named = surplus.Addresses }, rescan.Next, default(Refusal));
        if (AwaitedBefore(next, surplus) is { } waiting)
            return waiting;

        var areAllRead = true;
        foreach (var (number, read) in await ReadAsync(Ascending(next, rescan.EndAt(_state.Tip)), isThorough: false, cancellationToken))
        {
            if (read.Refusal is { } unread && chain.IsReadInOrder && number == rescan.Next)
                return await SkipPrunedAsync(rescan, unread, cancellationToken) is { } refusal ? refusal : true;
            if ((trouble = await RereadAsync(number, read, visit, surplus, cancellationToken)) is not null)
                break;
            (next, areAllRead) = (number + 1, areAllRead && read.Refusal is null);
        }

        // Nodes that fail get a pause.
        var overtaken = next > rescan.Next ? await AdvanceRescanAsync(rescan, next, visit) : null;
        return (overtaken ?? trouble) is { } held ? held : areAllRead;
    }

    // A refusal where the rescan can't pass the block yet. Unless order matters, one that can't be read is left to the list.
    private async Task<Refusal?> RereadAsync(
        ulong number,
        Outcome<BlockActivity> read,
        BlockVisit visit,
        NamedSurplus surplus,
        CancellationToken cancellationToken
    )
    {
        if (chain.IsReadInOrder)
            return await TryRecordAsync(read, visit, cancellationToken);
        if ((await RevisitAsync(number, read, visit, cancellationToken) ?? AwaitedBefore(number, surplus)) is { } refusal)
            return refusal;
        return surplus.IsAt(number)
            ? await ChangeAsync(visit, change => BookAsync(change, number, read, surplus, cancellationToken))
            : null;
    }

    // A surplus is booked as one sum, so all that can still be found by itself comes first.
    private Refusal? AwaitedBefore(ulong number, NamedSurplus surplus) =>
        surplus.IsAt(number) && _state.Unread.Find(entry => entry.From <= number && !entry.IsOverdue) is { } awaited
            ? new Refusal(RefusalCode.ChainUnavailable, $"a rescan waits for {awaited.Blocks()}")
            : null;

    // An unread transaction may be a sweep or its gas, which would be credited as a deposit.
    private async Task<bool> BookAsync(
        WatchChange change,
        ulong number,
        Outcome<BlockActivity> read,
        NamedSurplus surplus,
        CancellationToken cancellationToken
    )
    {
        var unread = _state.Unread.Find(entry => entry.From <= number && entry.Cause is not (UnreadCause.Traces or UnreadCause.Balances));
        if ((unread?.Words() ?? read.Refusal?.Detail) is { } why)
        {
            change.Withhold(surplus.Account, $"a rescan has not credited what addresses had more at block {number}: {why}");
            return true;
        }

        var deposits = await surplus.DepositsAsync(read.Value, chain.Coin.Unit(), store, cancellationToken);
        await Book.EnterAsync(change, read.Value, deposits, cancellationToken);
        return deposits.Count > 0;
    }

    private Task<Refusal?> AdvanceRescanAsync(Rescan rescan, ulong next, BlockVisit visit) => ChangeAsync(visit, change =>
        {
            Advance(change, rescan, next);
            return Task.FromResult(true);
        });

    // The account may have begun another meanwhile.
    private static void Advance(WatchChange change, Rescan rescan, ulong next) =>
        change.State = change.State with
        {
            Rescans = change.State.Rescans.ConvertAll(one => one == rescan ? one with { Next = next } : one),
        };

    // Between two blocks of the head: one that is being read may spend a coin that the rescan has just found.
    private async Task<Refusal?> EndRescansAsync()
    {
        return _state.Rescans.Exists(HasEnded)
            ? await ChangeAsync(change => change.State = change.State with { Rescans = _state.Rescans.RemoveAll(HasEnded) })
            : null;

        bool HasEnded(Rescan rescan) =>
            rescan.Next > rescan.EndAt(_state.Tip) && !_state.Unread.Exists(entry => entry.Account == rescan.Account && !entry.IsOverdue);
    }
}
