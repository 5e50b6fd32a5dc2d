using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

// The blocks behind the tip that are still to be read. The newest come first, while the nodes have their states and traces.
internal sealed partial class ChainWatcher
{
    /// <summary>True where <see cref="CatchUpAsync"/> has anything to read.</summary>
    public bool HasBacklog => _state is not (null or { Unread: [], Rescans: [] });

    private IEnumerable<UnreadBlocks> Gaps => _state.Unread.Where(entry => entry is { Cause: UnreadCause.Blocks, Account: null });

    /// <summary>
    /// Reads a few blocks of a gap, of those that lack a part, and of a rescan, so that none holds up another. True where there is more
    /// to do at once. It leaves the nodes to <see cref="StepAsync"/> until that has reached the head.
    /// </summary>
    public async Task<Outcome<bool>> CatchUpAsync(CancellationToken cancellationToken)
    {
        if (!_isAtHead)
            return false;
        var hasMore = await RetryAsync(isGap: true, cancellationToken) | await RetryAsync(isGap: false, cancellationToken);
        return (await RescanAsync(cancellationToken)).Is(out var goesOn, out var refusal) ? hasMore || goesOn
            : hasMore ? true
            : refusal;
    }

    // True where the list has got shorter, or a gap has.
    private async Task<bool> RetryAsync(bool isGap, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var due = _state.Unread.Where(one => one.Cause == UnreadCause.Blocks == isGap && Times.IsDue(one, now));
        if (due.OrderBy(one => one.Tried).ThenByDescending(one => one.Through).FirstOrDefault() is not { } entry)
            return false;

        var visit = Visit() with
        {
            Account = entry.Account,
            IsOverdue = !isGap && Times.IsOverdue(entry, now),
            IsRestRead = IsRestRead(entry.Account),
            MayLackSpends = _state.Unread.Exists(one => one.Cause < UnreadCause.Traces),
        };

        // Below a block that has failed, only final ones can be read.
        var start = entry.Next ?? entry.Through;
        if (start > _state.Final && await store.FindBlockAsync(chain.Id, start, cancellationToken) is null)
            start = entry.Has(_state.Final) ? _state.Final : entry.Through;
        var numbers = Ascending(start - Math.Min(start - entry.From, BlocksAtOnce - 1), start).Reverse();

        var hasGained = false;
        foreach (var (number, read) in await ReadAsync(numbers, isThorough: !isGap, cancellationToken))
        {
            if (await RevisitAsync(number, read, visit with { Listed = number }, cancellationToken) is not null)
                break;
            hasGained |= _state.Unread.EntryOf(number, entry.Account) is not { } left || (isGap && left.Cause != UnreadCause.Blocks);
        }

        return hasGained;
    }

    private bool IsRestRead(string? account) =>
        _state.Unread.TrueForAll(entry => entry.Cause == UnreadCause.Balances || (entry.Cause != UnreadCause.Blocks && entry.IsOverdue))
        && !Rescanning.Exists(rescan => rescan.Account == account);

    // Records a block below the tip, or lists why it can't. A refusal where not even that could be stored.
    private async Task<Refusal?> RevisitAsync(
        ulong number,
        Outcome<BlockActivity> read,
        BlockVisit visit,
        CancellationToken cancellationToken
    )
    {
        var refusal = await TryRecordAsync(read, visit, cancellationToken);
        if (refusal is null || refusal == Overtaken)
            return refusal;
        return await ChangeAsync(visit, change =>
        {
            ListFailure(change, new(number, number, UnreadCause.Blocks, refusal.Detail) { Account = visit.Account });
            return Task.FromResult(true);
        });
    }

    private async Task<Refusal?> TryRecordAsync(Outcome<BlockActivity> read, BlockVisit visit, CancellationToken cancellationToken) =>
        read.Refusal ?? await StrayAsync(read.Value, cancellationToken) ?? await RecordAsync(read.Value, visit, cancellationToken);

    // Null where a block is on the branch that the watcher follows: hashes tie it to the tip, or it is final.
    private async Task<Refusal?> StrayAsync(BlockActivity block, CancellationToken cancellationToken)
    {
        var kept = await store.FindBlockAsync(chain.Id, block.Number, cancellationToken);
        if (kept is null && block.Number > _state.Final)
            return new Refusal(RefusalCode.ChainUnavailable, "they wait for the blocks after them, or until they are final");
        var parent = block.Number == 0 ? null : await store.FindBlockAsync(chain.Id, block.Number - 1, cancellationToken);
        return (kept ?? block.Hash) == block.Hash && (parent ?? block.ParentHash) == block.ParentHash
            ? null
            : new Refusal(RefusalCode.ChainDisputed, $"the blockchain nodes give a block {block.Number} of another branch");
    }
}
