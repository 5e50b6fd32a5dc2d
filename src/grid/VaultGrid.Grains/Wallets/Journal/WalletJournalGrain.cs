using Orleans.Concurrency;
using VaultGrid.Grains.Audit;
using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Lets an account go on once its enclaves' logs were compared with the database, and holds all from the moment that a note is lacking
/// until a person has repaired the wallet.
/// </summary>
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

    private readonly GrainLock _changes = new();
    private readonly HashSet<string> _introduced = [];
    private Task? _starting;
    private Guid _mark;
    private WalletNote? _newest;
    private List<ImmutableArray<ClusterId>>? _clustersOfAccounts;

    private static WalletHold Comparing => new("the wallet is comparing its database with the enclaves' logs; repeat the call");

    private ComparedLogs Compared => field ??= new(GrainFactory);

    private SingleFlight<bool> Rereading => field ??= new(HasGoneBackAsync);

    private WalletHold? Alarm =>
        kept.State.Noticed is null ? null : new(kept.State.WhyHeld()) { IsAlarm = true, IsRecovered = _isRecovered };

    public async Task<WalletHold?> CheckAsync(ImmutableArray<ClusterId> clusters, bool rereads, CancellationToken cancellationToken) =>
        await UnreadyAsync(rereads, cancellationToken) ?? await UnvouchedAsync([clusters], await NodesAsync(), cancellationToken);

    public async Task<WalletHold?> CheckAllAsync(CancellationToken cancellationToken)
    {
        if (await UnreadyAsync(rereads: true, cancellationToken) is { } unready)
            return unready;
        if (await UnvouchedAsync(await ClustersOfAccountsAsync(), await NodesAsync(), cancellationToken) is { } unvouched)
            return unvouched;
        KeepTidying();
        return null;
    }

    public async Task<Answer<Nothing>> NoteAsync(
        WalletAccount account,
        ImmutableArray<WalletNote> notes,
        CancellationToken cancellationToken
    )
    {
        if (await UnreadyAsync(rereads: true, cancellationToken) is { } unready)
            return unready.ToRefusal();
        var grid = await NodesAsync();
        if (await UnvouchedAsync([account.Clusters], grid, cancellationToken) is { } unvouched)
            return unvouched.ToRefusal();

        var keepers = ComparedLogs.KeepersOf(account.Clusters, grid, kept.State.Absent);
        if (account.Parent is null && !_introduced.Contains(account.Name))
            notes = notes.Insert(0, AccountNote.Of(account));
        if (await new NoteWriter(GrainFactory, time).WriteAsync(keepers, notes) is { } refusal)
            return refusal;
        _newest = notes[^1];
        _introduced.UnionWith(notes.OfType<AccountNote>().Select(note => note.Account));
        return Nothing.Value;
    }

    public async Task CompareAsync(ClusterId cluster, ulong position, ImmutableArray<WalletNote> notes, CancellationToken cancellationToken)
    {
        if (!await IsStoredAsync(notes, cancellationToken))
            await HoldAsync(state => state.With(new LogPlace(cluster, position)));
    }

    public async Task NoticeLostLogsAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        if (kept.State.Lost.Contains(cluster))
            return;
        JournalState Lose(JournalState state) => state.WithLost([cluster]);
        await (Alarm is null ? ChangeAsync(Lose) : HoldAsync(Lose));
        await HeedLostAsync(cancellationToken);
    }

    // A grid that never opens an account needs no repair.
    private async Task HeedLostAsync(CancellationToken cancellationToken)
    {
        if (kept.State is { Noticed: null, Lost: [_, ..] } && await accounts.ListAccountsAsync("", 1, cancellationToken) is [_])
            await HoldAsync(state => state);
    }

    private Task<GridNodes> NodesAsync() => GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(CancellationToken.None);

    // Accounts that are opened later have nothing in the database that could be out of date.
    private async Task<List<ImmutableArray<ClusterId>>> ClustersOfAccountsAsync() =>
        _clustersOfAccounts ??= await accounts
            .AllAccountsAsync()
            .Select(account => account.Clusters)
            .DistinctBy(clusters => string.Join(',', clusters))
            .ToListAsync();

    private async Task<WalletHold?> UnreadyAsync(bool rereads, CancellationToken cancellationToken)
    {
        if (_starting is null or { IsFaulted: true } or { IsCanceled: true })
            _starting = StartAsync();
        var starting = _starting;
        if (!await starting.EndsWithinAsync(Patience, time, cancellationToken))
            return Comparing;
        await starting;
        if (rereads && await Rereading.AskAsync().WaitAsync(cancellationToken))
            return Comparing;
        await HeedLostAsync(cancellationToken);
        KeepRecovering();
        return Alarm;
    }

    // The mark comes first: a database that goes back after it was compared no longer has it.
    private async Task StartAsync()
    {
        await ChangeAsync(state => state);
        await ReadLogsAsync((await NodesAsync()).Nodes);
    }

    // A node that is back takes notes again, and the next start must wait for it.
    private async Task ReadLogsAsync(IEnumerable<NodeId> nodes)
    {
        await Compared.ReadAsync(nodes);
        if (kept.State.Absent.Any(Compared.Has))
            await ChangeAsync(state => state with { Absent = state.Absent.RemoveAll(Compared.Has) });
    }

    private async Task<WalletHold?> UnvouchedAsync(
        List<ImmutableArray<ClusterId>> clustersOfAccounts,
        GridNodes grid,
        CancellationToken cancellationToken
    )
    {
        if (Lacking(clustersOfAccounts, grid) is not [_, ..] uncompared)
            return Alarm;
        if (!await ComparesInTimeAsync(uncompared, cancellationToken))
            return Comparing;

        var lacking = Lacking(clustersOfAccounts, grid);
        if (Alarm is not null || lacking.Count == 0)
            return Alarm;
        return new WalletHold(
            $"the wallet can't tell whether its database went back without the logs of the nodes {string.Join(", ", lacking)}: "
                + "start or replace them, or have an operator run 'vaultgrid wallet repair'"
        );
    }

    private async Task<bool> ComparesInTimeAsync(IEnumerable<NodeId> nodes, CancellationToken cancellationToken)
    {
        var reading = Compared.ReadAsync(nodes);
        if (!await reading.EndsWithinAsync(Patience, time, cancellationToken))
            return false;
        await reading;
        return true;
    }

    private List<NodeId> Lacking(List<ImmutableArray<ClusterId>> clustersOfAccounts, GridNodes grid)
    {
        var absent = kept.State.Absent;
        var keepers = clustersOfAccounts.Select(clusters => ComparedLogs.KeepersOf(clusters, grid, absent).Except(absent));
        return [.. keepers.SelectMany(Compared.LackingOf).Distinct()];
    }

    // Under running silos, as in a failover to a replica that lags. The next activation reads its record and the logs anew.
    private async Task<bool> HasGoneBackAsync()
    {
        var isKept = _newest is { } note
            ? await IsStoredAsync([note], CancellationToken.None)
            : await _changes.TakeAsync(async () => (await kept.ReadAsync(CancellationToken.None))?.Mark == _mark);
        if (!isKept)
            DeactivateOnIdle();
        return !isKept;
    }

    private async Task<bool> IsStoredAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken)
    {
        foreach (var note in notes.OfType<AccountNote>())
        {
            if (await accounts.FindAccountAsync(note.Account, cancellationToken) is null)
                return false;
        }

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

    private Task<bool> HoldAsync(Func<JournalState, JournalState> change) =>
        _changes.TakeAsync(async () =>
        {
            OutdateRecoveries();
            var why = change(kept.State).WhyHeld();
            if (kept.State.Noticed is null)
                LogHeld(logger, why);
            var noticed = kept.State.Noticed ?? await AnnounceAsync(NewEvent.AlarmRaised, why);
            await WriteAsync(state => change(state) with { Noticed = noticed });

            // A recovery that began during the writes has seen the state of before.
            OutdateRecoveries();
            return true;
        });

    private void OutdateRecoveries() => (_isRecovered, _finds, _repairing) = (false, _finds + 1, null);

    private Task<bool> ChangeAsync(Func<JournalState, JournalState> change) => _changes.TakeAsync(() => WriteAsync(change));

    private async Task<bool> WriteAsync(Func<JournalState, JournalState> change)
    {
        await kept.WriteAsync(state => change(state) with { Mark = RandomIds.Next() }, CancellationToken.None);
        (_mark, _newest) = (kept.State.Mark, null);
        return true;
    }

    private async Task<DateTimeOffset> AnnounceAsync(Func<string?, long, DateTimeOffset, AlarmNotice, NewEvent> eventOf, string why)
    {
        var now = time.GetUtcNow();
        await events.AppendAsync(eventOf(null, now.ToUnixTimeMilliseconds(), now, new AlarmNotice(AlarmKind, why)));
        return now;
    }

    [LoggerMessage(EventId = 7105, Level = LogLevel.Error, Message = "Nothing is paid or credited: {Why}")]
    private static partial void LogHeld(ILogger logger, string why);
}
