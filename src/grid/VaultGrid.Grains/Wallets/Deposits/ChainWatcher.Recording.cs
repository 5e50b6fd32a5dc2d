using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

// How the watcher's state changes. Blocks are read and compared beside each other, and committed one after the other.
internal sealed partial class ChainWatcher
{
    private static readonly Refusal Overtaken = new(
        RefusalCode.GridUnavailable,
        "another silo has just moved this chain's watcher on, or a rescan has begun anew; try again"
    );

    private readonly GrainLock _commits = new();
    private ChainWatchState _state = null!;

    // Counts the changes after which a reading that is under way may be wrong: lost blocks, commits of another activation,
    // a database that has gone back, and a rescan that is ordered again.
    private long _epoch;

    private RetryTimes Times => new(chain.PollInterval);

    private BlockVisit Visit() => new(_state.Tip, _epoch);

    private Task<bool> LoadAsync(CancellationToken cancellationToken) =>
        _commits.TakeAsync(async () =>
        {
            var stored = await store.FindWatchAsync(chain.Id, cancellationToken);
            if (stored?.Version != _state?.Version)
            {
                _epoch++;
                _hasDueMovements = null;
            }

            if (stored is null)
                return false;
            _state = stored;
            return true;
        });

    /// <summary>Records what is certain of a block, and lists what isn't.</summary>
    private async Task<Refusal?> RecordAsync(BlockActivity block, BlockVisit visit, CancellationToken cancellationToken)
    {
        if (!(await _finder.FindAsync(block, visit, cancellationToken)).Is(out var found, out var refusal))
            return refusal;
        var findings = chain.BalanceHistory is { } history
            ? await new BalanceCheck(chain, history, store, _books, block, visit).RunAsync(found, _finder, cancellationToken)
            : new BlockFindings(found, Unread: null, Differences: []);
        return await ChangeAsync(visit, async change =>
        {
            if (visit.IsAtHead)
                change.State = change.State with { Tip = new(block.Number, block.Hash) };
            else
                KeepHashes(change, block);
            await Book.EnterAsync(change, block, findings.Movements, cancellationToken);

            // Later tries find the same again, and are news only where they end the tries or credit something by the balance.
            var isKnown =
                _state.Unread.EntryOf(block.Number, visit.Account) is { IsOverdue: true } listed && listed.Cause == findings.Unread?.Cause;
            if (!isKnown || findings.Movements.Exists(CoinClaims.IsByBalance))
                change.Contradict(findings.Differences);
            if (findings.Unread is { Cause: UnreadCause.Balances } doubted)
                ListFailure(change, doubted with { Account = visit.Account, IsOverdue = visit.IsOverdue });
            else if (findings.Unread is { } unread)
                ListFailure(change, unread with { Account = visit.Account });
            else
                change.List(
                    _state.Unread.Without(new(block.Number, block.Number), entry => entry.Account is null || entry.Account == visit.Account)
                );
            return true;
        });
    }

    private static void KeepHashes(WatchChange change, BlockActivity block)
    {
        change.Keep(new(block.Number, block.Hash));
        if (block.Number > 0 && change.State.Unread.Exists(entry => entry.Cause == UnreadCause.Blocks && entry.Has(block.Number - 1)))
            change.Keep(new(block.Number - 1, block.ParentHash));
    }

    private void ListFailure(WatchChange change, UnreadBlocks failure)
    {
        var list = change.State.Unread.Failed(failure, Times, time.GetUtcNow());

        // Since its account is watched, a rescan's blocks were read before. What they lacked then is on the chain's own list, and traces
        // that the nodes have pruned since are not missed.
        if (failure.Account is { } account && _state.RescanOf(account) is { FirstBlock: var first } && failure.From >= first)
        {
            var isKnown = _state.Unread.EntryOf(failure.From, account: null)?.Cause == failure.Cause;
            list = list.Without(new(first, ulong.MaxValue), entry =>
                    entry is { Cause: UnreadCause.Traces, IsOverdue: true } && entry.Account == account
                )
                .Without(new(failure.From, failure.From), entry => isKnown && entry.Account == account);
        }

        change.List(list, chain.WantsTraces);
    }

    private Task<Refusal?> ChangeAsync(Action<WatchChange> make) => ChangeAsync(visit: null, change =>
        {
            make(change);
            return Task.FromResult(true);
        });

    /// <summary>Commits what <paramref name="make"/> does to the newest state, unless it answers false or the visit is outdated.</summary>
    private Task<Refusal?> ChangeAsync(BlockVisit? visit, Func<WatchChange, Task<bool>> make) =>
        _commits.TakeAsync(async () =>
        {
            if (visit is not null && (visit.Epoch != _epoch || _state.Alarm is not null))
                return Overtaken;
            if (visit is { Listed: { } block } && _state.Unread.EntryOf(block, visit.Account) is null)
                return null;
            var change = new WatchChange(_state, time.GetUtcNow());
            if (!await make(change))
                return null;
            if (!await store.CommitAsync(change))
                return Overtaken;
            _state = change.State;
            if (change.Movements.Count > 0)
                _hasDueMovements = null;
            OnCommitted?.Invoke(change);
            return null;
        });
}
