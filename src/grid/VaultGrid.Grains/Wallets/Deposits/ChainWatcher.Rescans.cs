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
        foreach (var (number, read) in await ReadAsync(Ascending(next, rescan.EndAt(_state.Tip)), isThorough: false, cancellationToken))
        {
            if (read.Refusal is { } unread && chain.IsReadInOrder && number == rescan.Next)
                return await SkipPrunedAsync(rescan, unread, cancellationToken) is { } refusal ? refusal : true;
            if ((trouble = await RereadAsync(number, read, visit, surplus, cancellationToken)) is not null)
                break;
            next = number + 1;
        }

        if (next > rescan.Next && await ChangeAsync(change => Advance(change, rescan, next)) is { } overtaken)
            return overtaken;

        // Nodes that fail get a pause.
        return trouble is not null
            ? trouble
            : !_state.Unread.Exists(entry =>
                entry is { Cause: UnreadCause.Blocks } && entry.Account == rescan.Account && entry.Through >= rescan.Next
            );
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
            return read.Refusal
                ?? await StrayAsync(read.Value, cancellationToken)
                ?? await RecordAsync(read.Value, visit, cancellationToken);
        if (!surplus.IsAt(number))
            return await RevisitAsync(number, read, visit, cancellationToken);

        // What is left over here is booked as one sum, so all that can still be found by itself comes first.
        if (_state.Unread.Find(entry => entry.From <= number && !entry.IsOverdue) is { } awaited)
            return new Refusal(RefusalCode.ChainUnavailable, $"a rescan waits for {awaited.Blocks()}");
        if ((read.Refusal ?? await RevisitAsync(number, read, visit, cancellationToken)) is { } refusal)
            return refusal;
        return await ChangeAsync(visit, async change =>
        {
            var deposits = await surplus.DepositsAsync(read.Value, chain.Coin.Unit(), store, cancellationToken);
            await Book.EnterAsync(change, read.Value, deposits, cancellationToken);
            return deposits.Count > 0;
        });
    }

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
