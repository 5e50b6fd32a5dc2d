using Orleans.Concurrency;
using VaultGrid.Grains.Audit;
using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Wallets;

/// <summary>Holds the wallet from the moment that the database is found to lack a note until a person has repaired it.</summary>
[Reentrant]
internal sealed partial class WalletJournalGrain(
    [Kept("wallet-journal")] Kept<JournalState> kept,
    IWalletStore accounts,
    IDepositStore deposits,
    IAuditStore logs,
    IEventStore events,
    WalletChains chains,
    TimeProvider time,
    ILogger<WalletJournalGrain> logger
) : Grain, IWalletJournalGrain
{
    private const string AlarmKind = "database";

    // A caller waits this long for the logs, and then hears that it may ask again.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    // After a start, clusters get this long to come up. One that is gone for good must not stop the accounts of the others.
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(1);

    // Between two tries of what has failed.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly DateTimeOffset _started = time.GetUtcNow();
    private readonly Turns _changes = new();
    private Task<WalletHold?>? _comparing;
    private Task<Recovery?>? _recovering;
    private Task<Recovery?>? _repairing;
    private long _tried;
    private bool _isCompared;
    private bool _isRecovered;
    private WalletNote? _newest;

    // Counts the notes found lacking: a recovery that began before the last one may have missed it.
    private long _finds;

    private static WalletHold Uncompared =>
        new("the wallet waits until it has compared its database with the enclaves' logs; if this lasts, bring the nodes up");

    private JournalEnclaves Enclaves => field ??= new(GrainFactory, time, NoticePrunedAsync);

    private WalletHold? Hold => kept.State.Noticed is null ? null : new(WhyHeld(kept.State)) { IsAlarm = true, IsRecovered = _isRecovered };

    public async Task<WalletHold?> CheckAsync(bool rereads, CancellationToken cancellationToken)
    {
        if (rereads && await HasGoneBackAsync(cancellationToken))
            return Uncompared;
        if (!_isCompared && Hold is null)
        {
            if (_comparing is not { IsCompleted: false })
                _comparing = CompareAllAsync();
            if (!await EndsInTimeAsync(_comparing, cancellationToken))
                return Uncompared;
            if (await _comparing is { } unread)
                return unread;
        }

        if (Hold is { IsRecovered: false } && _recovering is not { IsCompleted: false } && time.GetElapsedTime(_tried) > Pause)
            _recovering = RecoverAsync();
        return Hold;
    }

    public async Task<Answer<Nothing>> NoteAsync(
        ImmutableArray<ClusterId> clusters,
        ImmutableArray<WalletNote> notes,
        CancellationToken cancellationToken
    )
    {
        if (await CheckAsync(rereads: true, cancellationToken) is { } hold)
            return hold.ToRefusal();
        if (await Enclaves.WriteAsync(clusters, notes, () => Hold) is { } refusal)
            return refusal;
        _newest = notes[^1];
        return Nothing.Value;
    }

    public async Task CompareAsync(ClusterId cluster, ulong position, ImmutableArray<WalletNote> notes, CancellationToken cancellationToken)
    {
        if (!await IsStoredAsync(notes, cancellationToken))
            await HoldAsync(state => state.With(new LogPlace(cluster, position)));
    }

    public async Task NoticeLostLogsAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        if (!kept.State.Lost.Contains(cluster) && await accounts.ListAccountsAsync("", 1, cancellationToken) is [_])
            await HoldAsync(state => state with { Lost = state.Lost.Add(cluster) });
    }

    public async Task<Answer<WalletRepairReport>> RepairAsync(bool acceptsLacks, CancellationToken cancellationToken)
    {
        if (await HasGoneBackAsync(cancellationToken))
            return Uncompared.ToRefusal();

        // The result of one that a caller gave up waiting for is taken by its next call.
        var running = _repairing ??= RecoverAfterAsync(_recovering);
        if (!await EndsInTimeAsync(running, cancellationToken))
            return new Refusal(RefusalCode.GridUnavailable, "the repair is still reading the enclaves' logs; repeat the command");
        _repairing = null;
        if (await running is not { } found)
            return new Refusal(RefusalCode.GridUnavailable, "the repair was interrupted, as the silo's log says; repeat the command");
        if (kept.State.Noticed is not { } noticed)
            return new WalletRepairReport(IsHeld: false, Noticed: null, [], [.. found.Lacks], []);

        var isOver = (found.Lacks.Count == 0 || acceptsLacks) && await _changes.TakeAsync(EndHoldAsync);
        var tasks = isOver ? await found.RescanAsync() : [];
        return new WalletRepairReport(!isOver, noticed, [.. found.Accounts], [.. found.Lacks], [.. tasks]);
    }

    private static string WhyHeld(JournalState state)
    {
        var cause = state is { From: [], Lost: [var cluster, ..] }
            ? $"all nodes of cluster {cluster} are new: their logs can't tell whether its database went back"
            : "its database went back: enclaves have noted what it lacks";
        return $"the wallet stands still, since {cause}; an operator runs 'vaultgrid wallet repair'";
    }

    private Task NoticePrunedAsync(NodeId node) =>
        kept.State.Pruned.Contains(node) ? Task.CompletedTask : HoldAsync(state => state with { Pruned = state.Pruned.Add(node) });

    private Task<bool> HoldAsync(Func<JournalState, JournalState> change) =>
        _changes.TakeAsync(async () =>
        {
            (_isRecovered, _finds, _repairing) = (false, _finds + 1, null);
            var why = WhyHeld(change(kept.State));
            if (kept.State.Noticed is null)
                LogHeld(logger, why);
            var noticed = kept.State.Noticed ?? await AnnounceAsync(NewEvent.AlarmRaised, why);
            await kept.WriteAsync(state => change(state) with { Noticed = noticed }, CancellationToken.None);
            return true;
        });

    private async Task<bool> EndHoldAsync()
    {
        if (!_isRecovered)
            return false;
        var why = WhyHeld(kept.State);
        await kept.WriteAsync(state => new JournalState { Pruned = state.Pruned }, CancellationToken.None);
        await AnnounceAsync(NewEvent.AlarmCleared, why);
        return true;
    }

    private async Task<DateTimeOffset> AnnounceAsync(Func<string?, long, DateTimeOffset, AlarmNotice, NewEvent> eventOf, string why)
    {
        var now = time.GetUtcNow();
        await events.AppendAsync(eventOf(null, now.ToUnixTimeMilliseconds(), now, new AlarmNotice(AlarmKind, why)));
        return now;
    }

    // Under running silos, as in a failover to a replica that lags. The next activation reads its record and the logs anew.
    private async Task<bool> HasGoneBackAsync(CancellationToken cancellationToken)
    {
        if (_newest is not { } note || await IsStoredAsync([note], cancellationToken))
            return false;
        DeactivateOnIdle();
        return true;
    }

    private async Task<WalletHold?> CompareAllAsync()
    {
        await Task.WhenAll((await Enclaves.UncomparedAsync()).Select(Enclaves.ReadAsync));
        var isWhole = await Enclaves.UncomparedAsync() is [];
        _isCompared = Enclaves.HasComparedAny && (isWhole || !time.GetUtcNow().IsWithin(Grace, _started));
        return _isCompared || isWhole ? null : Uncompared;
    }

    private async Task<Recovery?> RecoverAfterAsync(Task<Recovery?>? earlier)
    {
        if (earlier is not null)
            await earlier;
        return await (_recovering = RecoverAsync());
    }

    private async Task<Recovery?> RecoverAsync()
    {
        try
        {
            var unread = await Enclaves.ReadAllAsync();
            var (finds, recovery) = (_finds, new Recovery(GrainFactory, accounts, deposits, logs, chains));
            await recovery.RunAsync(kept.State, unread);
            _isRecovered = finds == _finds;
            return recovery;
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception);
            return null;
        }
        finally
        {
            _tried = time.GetTimestamp();
        }
    }

    private async Task<bool> IsStoredAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken)
    {
        foreach (var ofId in notes.OfType<PaymentNote>().GroupBy(note => (note.Account, note.Id)))
        {
            var stored = await accounts.FindPaymentAsync(ofId.Key.Account, ofId.Key.Id, cancellationToken);
            if (!ofId.All(note => stored.Knows(note)))
                return false;
        }

        foreach (var ofAccount in notes.OfType<AddressNote>().GroupBy(note => note.Account, note => note.Reference))
        {
            var references = ofAccount.ToHashSet();
            if ((await deposits.FindIssuedAsync(ofAccount.Key, references, cancellationToken)).Count < references.Count)
                return false;
        }

        return true;
    }

    private async Task<bool> EndsInTimeAsync(Task work, CancellationToken cancellationToken)
    {
        await work.WaitAsync(Patience, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        return work.IsCompleted;
    }

    [LoggerMessage(EventId = 7105, Level = LogLevel.Error, Message = "Nothing is paid or credited: {Why}")]
    private static partial void LogHeld(ILogger logger, string why);

    [LoggerMessage(EventId = 7106, Level = LogLevel.Warning, Message = "What the database has forgotten could not be taken back yet")]
    private static partial void LogInterrupted(ILogger logger, Exception exception);
}
