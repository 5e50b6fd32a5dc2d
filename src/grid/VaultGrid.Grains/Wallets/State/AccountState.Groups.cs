using System.Runtime.ExceptionServices;

namespace VaultGrid.Grains.Wallets;

/// <content>
/// Changes of different payments that wait for the lock share a commit. Each is decided on what those before it have left, and nobody is
/// answered before all are stored. A caller alone waits for nobody.
/// </content>
internal sealed partial class AccountState
{
    private const int LargestGroup = 64;

    private readonly List<Decision> _waiting = [];

    private Task<bool> DecideInGroupAsync(IEnumerable<string> ids, Func<Payment[]> decide) =>
        DecideInGroupAsync(ids, () => default, _ => (true, decide()));

    /// <param name="ids">The payments that it may change.</param>
    /// <param name="read">What it needs of the database.</param>
    /// <param name="decide">Runs again, after <paramref name="read"/>, if the commit fails on another version.</param>
    private Task<T> DecideInGroupAsync<T>(
        IEnumerable<string> ids,
        Func<ValueTask<Payment?>> read,
        Func<Payment?, (T Answer, Payment[] Changed)> decide
    )
    {
        (T Answer, Payment[] Changed) last = default;
        var decision = new Decision([.. ids], read, found => (last = decide(found)).Changed);
        _waiting.Add(decision);
        return _lock.TakeAsync(async () =>
        {
            if (decision.Commit is null)
                await CommitGroupAsync();
            await decision.Commit!;
            decision.Fault?.Throw();
            return last.Answer;
        });
    }

    private async Task CommitGroupAsync()
    {
        var group = _waiting[..1];
        Task commit = CommitDecidedAsync<bool>(async () =>
        {
            group = NextGroup();
            foreach (var decision in group)
                await decision.ReadAsync();
            var (next, changed) = Rehearse(group);
            return (true, next, changed);
        });

        await commit.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        _waiting.RemoveRange(0, group.Count);
        group.ForEach(decision => decision.Commit = commit);
    }

    // A payment changes once in a commit, so that each state has its event. Payouts that share a transaction change each other.
    private List<Decision> NextGroup()
    {
        var group = new List<Decision>();
        var ids = new HashSet<string>(WalletNames.Same);
        foreach (var decision in _waiting.Take(LargestGroup).TakeWhile(decision => !ids.Overlaps(decision.Ids)))
        {
            group.Add(decision);
            ids.UnionWith(decision.Ids);
            if (decision.Ids.Any(id => _underWay.ById.GetValueOrDefault(id)?.Batch?.Carrier is not null))
                break;
        }

        return group;
    }

    // Within one turn, so that nobody else sees what is not stored.
    private (WalletAccount Next, Payment[] Changed) Rehearse(List<Decision> group)
    {
        var stored = Account;
        var changes = new List<(Payment? Before, Payment After)>();
        try
        {
            foreach (var payment in group.SelectMany(decision => decision.Decide()))
            {
                changes.Add((_underWay.ById.GetValueOrDefault(payment.Id), payment));
                _underWay.Put(payment);
                Account = With(Account, payment);
            }

            return (Account, [.. changes.Select(change => change.After)]);
        }
        finally
        {
            Account = stored;
            foreach (var (before, after) in Enumerable.Reverse(changes))
            {
                if (before is null)
                    _underWay.Remove(after.Id);
                else
                    _underWay.Put(before);
            }
        }
    }

    private sealed class Decision(string[] ids, Func<ValueTask<Payment?>> read, Func<Payment?, Payment[]> decide)
    {
        private Payment? _found;

        public IReadOnlyList<string> Ids => ids;

        /// <summary>Set once its group's commit has ended, well or badly.</summary>
        public Task? Commit { get; set; }

        /// <summary>What deciding threw. Only its own caller hears that.</summary>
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
