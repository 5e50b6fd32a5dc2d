using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Wallets;

/// <content>The way out of a hold. Accounts get their notes back unasked; only ending the hold takes a person.</content>
internal sealed partial class WalletJournalGrain
{
    // Between two tries of what could not be done.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private Task<Recovery?>? _recovering;
    private Task<Recovery?>? _repairing;
    private Task? _tidying;
    private long _tried;
    private bool _isRecovered;
    private List<AccountNote> _unopened = [];

    // Counts the notes found lacking: a recovery that began before the last one may have missed it.
    private long _finds;

    public async Task<Answer<WalletRepairReport>> RepairAsync(bool acceptsLacks, CancellationToken cancellationToken)
    {
        if (await UnreadyAsync(rereads: true, cancellationToken) is { IsAlarm: false } unready)
            return unready.ToRefusal();

        // The result of one that a caller gave up waiting for is taken by its next call.
        var running = _repairing ??= RecoverAfterAsync(_recovering);
        if (!await running.EndsWithinAsync(Patience, time, cancellationToken))
            return new Refusal(RefusalCode.GridUnavailable, "the repair is still reading the enclaves' logs; repeat the command");
        _repairing = null;
        if (await running is not { } found)
            return new Refusal(RefusalCode.GridUnavailable, "the repair was interrupted, as the silo's log says; repeat the command");

        var noticed = kept.State.Noticed;
        if (found.Lacks.Count == 0 || acceptsLacks)
            await _changes.TakeAsync(() => GoOnAsync(found));
        var isHeld = Alarm is not null || Lacking(await ClustersOfAccountsAsync(), await NodesAsync()).Count > 0;
        return new WalletRepairReport(isHeld, noticed, [.. found.Accounts], [.. found.Lacks]);
    }

    // A node that answers and whose log can't be merged is no witness of any later restore, so each activation asks for it to be accepted.
    private async Task<bool> GoOnAsync(Recovery found)
    {
        if (!_isRecovered)
            return false;
        var isSilent = found.Unread.ToLookup(log => log.Standing == LogStanding.Silent, log => log.Node);
        foreach (var node in isSilent[false])
            Compared.Accept(node);
        Compared.Forget(isSilent[true]);

        var before = kept.State;
        await WriteAsync(state => new JournalState
        {
            Absent = [.. isSilent[true]],
            Rescans = state.Rescans.AddRange(found.Rescans),

            // A repair before the first account has had nothing to compare.
            Lost = state.Noticed is null ? state.Lost : [],
        });
        if (before.Noticed is not null)
            await AnnounceAsync(NewEvent.AlarmCleared, before.WhyHeld());
        return true;
    }

    private void KeepRecovering()
    {
        if (Alarm is { IsRecovered: false } && _recovering is not { IsCompleted: false } && time.GetElapsedTime(_tried) > Pause)
            _recovering = RecoverAsync();
    }

    private void KeepTidying()
    {
        if (kept.State is not { Rescans: [], Absent: [] } && _tidying is not { IsCompleted: false } && time.GetElapsedTime(_tried) > Pause)
            _tidying = TidyAsync();
    }

    private async Task<Recovery?> RecoverAfterAsync(Task<Recovery?>? earlier)
    {
        if (earlier is not null)
            await earlier;
        return await (_recovering = RecoverAsync());
    }

    private async Task<Recovery?> RecoverAsync()
    {
        var recovery = new Recovery(GrainFactory, accounts, deposits, logs, chains);
        var isDone = await TryAsync(async () =>
        {
            var unread = await Compared.ReadAsync((await NodesAsync()).Nodes);
            var finds = _finds;
            await recovery.RunAsync(kept.State, unread);
            (_isRecovered, _unopened) = (finds == _finds, recovery.Unopened);
        });
        return isDone ? recovery : null;
    }

    // What a repair has left for later.
    private Task<bool> TidyAsync() =>
        TryAsync(async () =>
        {
            await ReadLogsAsync(kept.State.Absent);
            foreach (var due in kept.State.Rescans)
            {
                var account = (await accounts.FindAccountAsync(due.Account, CancellationToken.None)).StillStored();
                var begun = await GrainFactory
                    .GetGrain<IChainWatcherGrain>(account.Chain)
                    .WatchAsync(account, due.From, CancellationToken.None);
                if (begun.Refusal is null)
                    await ChangeAsync(state => state with { Rescans = state.Rescans.Remove(due) });
            }
        });

    private async Task<bool> TryAsync(Func<Task> work)
    {
        try
        {
            await work();
            return true;
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception);
            return false;
        }
        finally
        {
            _tried = time.GetTimestamp();
        }
    }

    [LoggerMessage(EventId = 7106, Level = LogLevel.Warning, Message = "What the database has forgotten could not be taken back yet")]
    private static partial void LogInterrupted(ILogger logger, Exception exception);
}
