using System.Runtime.ExceptionServices;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Lets the changes of different payments that queue for the account's lock share one database commit. Each change is decided on top of
/// the earlier ones, and no caller is answered before all are stored. A lone caller waits for nobody.
/// </summary>
/// <param name="accountLock">The lock that serialises the account's commits.</param>
/// <param name="commit">Stores a group of changes.</param>
/// <param name="sharesTransaction">True for the id of a batch payout that shares its transaction with other payouts.</param>
internal sealed class GroupCommit(GrainLock accountLock, GroupCommit.Committer commit, Func<string, bool> sharesTransaction)
{
    private const int MaxGroupSize = 64;

    private readonly List<QueuedChange> _queue = [];

    /// <summary>
    /// Computes a group of queued payment changes and stores them in one database commit. Starts over after a version conflict.
    /// </summary>
    public delegate Task Committer(Func<Task<IEnumerable<Func<Payment[]>>>> readGroup);

    public Task EnqueueAsync(IEnumerable<string> ids, Func<Payment[]> decide) => EnqueueAsync(ids, () => default, _ => (true, decide()));

    /// <summary>Queues a change, and completes once the change is stored.</summary>
    /// <param name="ids">The payments that may change.</param>
    /// <param name="read">Reads the stored payment that the decision needs.</param>
    /// <param name="decide">Decides the change. Runs again, after <paramref name="read"/>, on a version conflict.</param>
    public Task<T> EnqueueAsync<T>(
        IEnumerable<string> ids,
        Func<ValueTask<Payment?>> read,
        Func<Payment?, (T Answer, Payment[] Changed)> decide
    )
    {
        (T Answer, Payment[] Changed) last = default;
        var change = new QueuedChange([.. ids], read, found => (last = decide(found)).Changed);
        _queue.Add(change);
        return accountLock.TakeAsync(async () =>
        {
            if (change.Commit is null)
                await CommitNextGroupAsync();
            await change.Commit!;
            change.Fault?.Throw();
            return last.Answer;
        });
    }

    private async Task CommitNextGroupAsync()
    {
        var group = _queue[..1];
        var committing = commit(async () =>
        {
            group = NextGroup();
            foreach (var change in group)
                await change.ReadAsync();
            return group.Select(Func<Payment[]> (change) => change.Decide);
        });
        await committing.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        _queue.RemoveRange(0, group.Count);
        group.ForEach(change => change.Commit = committing);
    }

    // A group commit changes each payment at most once, so that each state gets its event. A batch's shared transaction ends the group.
    private List<QueuedChange> NextGroup()
    {
        var group = new List<QueuedChange>();
        var ids = new HashSet<string>(WalletNames.Same);
        foreach (var change in _queue.Take(MaxGroupSize).TakeWhile(change => !ids.Overlaps(change.Ids)))
        {
            group.Add(change);
            ids.UnionWith(change.Ids);
            if (change.Ids.Any(sharesTransaction))
                break;
        }

        return group;
    }

    private sealed class QueuedChange(string[] ids, Func<ValueTask<Payment?>> read, Func<Payment?, Payment[]> decide)
    {
        private Payment? _found;

        public IReadOnlyList<string> Ids => ids;

        /// <summary>The commit of this change's group; null until that commit has succeeded or failed.</summary>
        public Task? Commit { get; set; }

        /// <summary>The exception that this queued change threw. The other changes of the group commit are still stored.</summary>
        public ExceptionDispatchInfo? Fault { get; private set; }

        public async ValueTask ReadAsync() => _found = await read();

        public Payment[] Decide()
        {
            try
            {
                Fault = null;
                return decide(_found);
            }
            catch (Exception exception)
            {
                Fault = ExceptionDispatchInfo.Capture(exception);
                return [];
            }
        }
    }
}
