using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keeps one rule for an account: a note is written only by a database that has taken in every note before it. Work on the ledger takes
/// turns, and goes on when its caller has stopped waiting. Used on the turns of one activation.
/// </summary>
internal sealed class LedgerCoordinator(
    AccountState row,
    Func<LedgerReplica, ReplicatedLog> open,
    LedgerHolders holders,
    LedgerReplay refill,
    EntryValidator check,
    AccountJournal journal,
    TimeProvider time
) : ILedger
{
    private const int Tries = 4;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly GrainLock _lock = new();
    private ReplicatedLog? _log;
    private Task<Refusal?>? _catchingUp;
    private Task<Refusal?>? _tending;

    /// <summary>Set while notes are being taken in.</summary>
    public RefillProgress? Progress =>
        State.IsBehind && _catchingUp is { IsCompleted: false } ? new(State.Taken.Number, State.Tip.Number) : null;

    private LedgerState State => row.Replica.State;

    private WalletAccount Account => row.Account with { Ledger = State };

    private SingleFlight<Refusal?> Reading => field ??= new(() => InTurnAsync(log => SettleAsync(log, leads: false)));

    public Task<Refusal?> CatchUpAsync() => CatchUpAsync(Patience);

    public async Task<Refusal?> CatchUpAsync(TimeSpan patience) =>
        row.Replica.IsRead && State is { IsBehind: false, IsMoving: false }
            ? null
            : await WithinAsync(UnderWay.Share(ref _catchingUp, Reading.AskAsync), patience);

    public Task<Refusal?> ReadMajorityAsync() => WithinAsync(Reading.AskAsync(), Patience);

    public async Task<Refusal?> AppendAsync(IEnumerable<WalletNote> notes) =>
        notes.ToList() is [_, ..] some ? await WithinAsync(InTurnAsync(log => WriteAsync(log, some)), Patience) : null;

    /// <summary>Brings the database and all holders up to date, and hands the ledger over. Null too where that takes longer.</summary>
    public async Task<Refusal?> MaintainAsync(bool acceptsLacks)
    {
        var tending = acceptsLacks ? AcceptAndTendAsync() : UnderWay.Share(ref _tending, MaintainAsync);
        return await tending.EndsWithinAsync(Patience, time, CancellationToken.None) ? await tending : null;

        async Task<Refusal?> AcceptAndTendAsync() => await InTurnAsync(AcceptLacksAsync) ?? await MaintainAsync();
    }

    /// <summary>Forgets what a repair has reported.</summary>
    public async Task AcknowledgeAsync()
    {
        if (State.Refilled is not { IsComplete: true })
            return;
        row.Replica.State = State with { Refilled = null };
        await row.SaveAsync(row.Replica);
    }

    private async Task<Refusal?> WithinAsync(Task<Refusal?> work, TimeSpan patience) =>
        await work.EndsWithinAsync(patience, time, CancellationToken.None) ? await work : LedgerRefusals.Busy(row.Account.Name, State);

    private Task<Refusal?> InTurnAsync(Func<ReplicatedLog, Task<Refusal?>> work) =>
        _lock.TakeAsync(async () =>
        {
            for (var tried = 0; tried < Tries; tried++)
            {
                if (!row.Has(row.Replica))
                    await row.RefreshAsync();
                _log = _log?.Replica == row.Replica ? _log : open(row.Replica);
                try
                {
                    if (await work(_log) is var refusal && (refusal is null || (!refusal.IsStale() && row.Has(_log.Replica))))
                        return refusal;
                }
                catch (InconsistentStateException)
                {
                    await row.RefreshAsync();
                }
            }

            return LedgerRefusals.Stale;
        });

    // Afterwards the database has all that is firm. The log exists, unless most holders are enclaves of 0.4.0.
    private async Task<Refusal?> SettleAsync(ReplicatedLog log, bool leads)
    {
        if (!log.Exists && await BeginAsync(log) is { } unbegun)
            return unbegun;
        if (log.Exists && await refill.RunAsync(log, leads) is { } behind)
            return behind;
        if (!log.Exists && !(leads && log.Replica.IsRead) && await refill.FromJournalAsync(log.Replica) is { } unread)
            return unread;
        log.Replica.IsRead = true;
        return row.Has(log.Replica) ? null : LedgerRefusals.Stale;
    }

    private async Task<Refusal?> BeginAsync(ReplicatedLog log)
    {
        var wanted = await holders.OfAsync(Account);
        var round = await log.SearchAsync(wanted.Refusal is null ? wanted.Value : []);
        if (log.Exists)
            return null;
        if (log.Doubt is { } doubt)
            return doubt;
        if (!wanted.Is(out var nodes, out var refusal))
            return refusal;

        var able = nodes.Intersect(round.Answered.Select(file => file.Node)).ToList();
        if (Quorum.IsMajority(able.Count, nodes.Length))
            return (await log.FoundAsync(nodes)).Refusal;
        able.AddRange(nodes.Where(node => round.RefusalOf(node)?.Code == RefusalCode.InputUnsupported));
        return Quorum.IsMajority(able.Count, nodes.Length) ? null : LedgerRefusals.NoMajority(row.Account.Name, nodes, able);
    }

    private async Task<Refusal?> WriteAsync(ReplicatedLog log, List<WalletNote> notes)
    {
        if (await SettleAsync(log, leads: true) is { } refusal)
            return refusal;
        var ends = log.Exists && State.HasSettlementsDue(LedgerBacklog.SettlementsPerEntry) ? await row.ReadEndsAsync() : null;
        if (!await check.StandAsync(notes, log.Replica))
            return LedgerRefusals.Stale;
        if (!log.Exists)
            return await journal.WriteAsync(await holders.OrSeatedAsync(Account), notes);
        var unnoted = await LedgerReplay.AppendKnownAsync(log, [.. ends?.Notes ?? [], .. notes]);
        if (unnoted is null && ends is not null)
            log.Replica.State = log.Replica.State.WithEndsNoted(ends);
        return unnoted;
    }

    private async Task<Refusal?> MaintainAsync()
    {
        await row.RefreshAsync();
        var refusal = await Reading.AskAsync() ?? (_log!.Exists ? await SpreadAsync() ?? await NoteBacklogAsync() : null);
        if (State != row.Account.Ledger)
            await row.SaveAsync(row.Replica);
        return refusal;
    }

    private async Task<Refusal?> NoteBacklogAsync()
    {
        while (_log!.Exists && State.HasSettlementsDue(LedgerBacklog.SettlementsPerCall))
        {
            if (await InTurnAsync(log => WriteAsync(log, [])) is { } refusal)
                return refusal;
        }

        return State.AwaitsLines && await journal.IsClosedAsync()
            ? await InTurnAsync(async log => await SettleAsync(log, leads: true) ?? await refill.TakeLateLinesAsync(log))
            : null;
    }

    // Copies are made out of turn, so that payments go on beside them.
    private async Task<Refusal?> SpreadAsync()
    {
        var nodes = await holders.OrSeatedAsync(Account);
        var taken = State.Taken;
        var files = await _log!.VisitAsync(nodes);
        if (!files.TrueForAll(IsCurrent))
        {
            if (await InTurnAsync(log => SettleAsync(log, leads: true)) is { } refusal)
                return refusal;
            files = await _log.VisitAsync(nodes);
        }

        var wanted = Quorum.RosterOf(nodes, files, State.Rosters);
        var isDue = Quorum.IsMajority(files.Count(IsCurrent), nodes.Length) && Quorum.NextRosters(State.Rosters, wanted) is not null;
        if (isDue && await InTurnAsync(HandOverAsync) is { } unmoved)
            return unmoved;
        if (isDue)
            await _log.VisitAsync(nodes);
        return isDue || State is not { Strays: [], IsBehind: false } ? await Reading.AskAsync() : null;

        bool IsCurrent(HolderFile file) => file.Label != 0 && !taken.IsAfter(file.Tip);

        async Task<Refusal?> HandOverAsync(ReplicatedLog log) =>
            await SettleAsync(log, leads: false) ?? (await log.HandOverAsync(wanted)).Refusal;
    }

    // Nothing is given up while a majority answers.
    private async Task<Refusal?> AcceptLacksAsync(ReplicatedLog log)
    {
        var lack = log.Exists ? (await log.ReadAsync()).Refusal : await BeginAsync(log);
        if (lack.IsStale() || !row.Has(log.Replica))
            return LedgerRefusals.Stale;
        await log.BelieveAsync();
        if (lack is not null)
        {
            if (await SurvivorsAsync(log) is not [_, ..] survivors)
                return new Refusal(
                    RefusalCode.GridUnavailable,
                    $"no node answers that could hold the ledger of '{Account.Name}': start one"
                );
            await row.ChangeAccountAsync(account => ChainRules.Change(account, rule => rule with { IsDoubted = true }));
            if ((await log.FoundAsync(survivors)).Refusal is { } unfounded)
                return unfounded;
        }

        return log.Exists ? await refill.RunAsync(log, leads: false, acceptsLacks: true) : null;
    }

    // The ledger of a key that is gone with its nodes goes to a cluster's members.
    private async Task<ImmutableArray<NodeId>> SurvivorsAsync(ReplicatedLog log)
    {
        var files = await log.VisitAsync(await holders.OrSeatedAsync(Account));
        if (files.Count == 0)
            files = await log.VisitAsync(await holders.OrSeatedAsync(Account with { Key = null }));
        return [.. files.Select(file => file.Node)];
    }
}
