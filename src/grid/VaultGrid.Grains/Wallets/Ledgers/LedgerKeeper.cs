using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keeps one rule for an account: a note is written only by a database that has taken in every note before it. Work on the ledger takes
/// turns, and goes on when its caller has stopped waiting. Used on the turns of one activation.
/// </summary>
internal sealed class LedgerKeeper(
    AccountLedger row,
    Func<LedgerDraft, LedgerLog> open,
    LedgerHolders holders,
    LedgerRefill refill,
    NoteCheck check,
    AccountJournal journal,
    TimeProvider time
) : IAccountNotes
{
    private const int Tries = 4;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly GrainLock _lock = new();
    private LedgerLog? _log;
    private Task<Refusal?>? _catchingUp;
    private Task<Refusal?>? _tending;

    /// <summary>Set while notes are being taken in.</summary>
    public RefillProgress? Progress =>
        State.IsBehind && _catchingUp is { IsCompleted: false } ? new(State.Taken.Number, State.Tip.Number) : null;

    private LedgerState State => row.Draft.State;

    private WalletAccount Account => row.Account with { Ledger = State };

    private SingleFlight<Refusal?> Reading => field ??= new(() => InTurnAsync(log => SettleAsync(log, leads: false)));

    public Task<Refusal?> CatchUpAsync() => CatchUpAsync(Patience);

    public async Task<Refusal?> CatchUpAsync(TimeSpan patience) =>
        row.Draft.IsRead && State is { IsBehind: false, IsMoving: false }
            ? null
            : await WithinAsync(UnderWay.Share(ref _catchingUp, Reading.AskAsync), patience);

    public Task<Refusal?> ConfirmAsync() => WithinAsync(Reading.AskAsync(), Patience);

    public async Task<Refusal?> NoteAsync(IEnumerable<WalletNote> notes) =>
        notes.ToList() is [_, ..] some ? await WithinAsync(InTurnAsync(log => WriteAsync(log, some)), Patience) : null;

    /// <summary>Brings the database and all holders up to date, and hands the ledger over. Null too where that takes longer.</summary>
    public async Task<Refusal?> TendAsync(bool acceptsLacks)
    {
        var tending = acceptsLacks ? AcceptAndTendAsync() : UnderWay.Share(ref _tending, TendAsync);
        return await tending.EndsWithinAsync(Patience, time, CancellationToken.None) ? await tending : null;

        async Task<Refusal?> AcceptAndTendAsync() => await InTurnAsync(AcceptLacksAsync) ?? await TendAsync();
    }

    /// <summary>Forgets what a repair has reported.</summary>
    public async Task AcknowledgeAsync()
    {
        if (State.Refilled is not { IsComplete: true })
            return;
        row.Draft.State = State with { Refilled = null };
        await row.SaveAsync(row.Draft);
    }

    private async Task<Refusal?> WithinAsync(Task<Refusal?> work, TimeSpan patience) =>
        await work.EndsWithinAsync(patience, time, CancellationToken.None) ? await work : LedgerWords.Busy(row.Account.Name, State);

    private Task<Refusal?> InTurnAsync(Func<LedgerLog, Task<Refusal?>> work) =>
        _lock.TakeAsync(async () =>
        {
            for (var tried = 0; tried < Tries; tried++)
            {
                if (!row.Has(row.Draft))
                    await row.RefreshAsync();
                _log = _log?.Draft == row.Draft ? _log : open(row.Draft);
                try
                {
                    if (await work(_log) is var refusal && (refusal is null || (refusal != LedgerWords.Overtaken && row.Has(_log.Draft))))
                        return refusal;
                }
                catch (InconsistentStateException)
                {
                    await row.RefreshAsync();
                }
            }

            return LedgerWords.Overtaken;
        });

    // Afterwards the database has all that is firm. The log exists, unless most holders are enclaves of 0.4.0.
    private async Task<Refusal?> SettleAsync(LedgerLog log, bool leads)
    {
        if (!log.Exists && await BeginAsync(log) is { } unbegun)
            return unbegun;
        if (log.Exists && await refill.RunAsync(log, leads) is { } behind)
            return behind;
        if (!log.Exists && !(leads && log.Draft.IsRead) && await refill.FromJournalAsync(log.Draft) is { } unread)
            return unread;
        log.Draft.IsRead = true;
        return row.Has(log.Draft) ? null : LedgerWords.Overtaken;
    }

    private async Task<Refusal?> BeginAsync(LedgerLog log)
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
        if (LedgerRules.IsMost(able.Count, nodes.Length))
            return (await log.FoundAsync(nodes)).Refusal;
        able.AddRange(nodes.Where(node => round.RefusalOf(node)?.Code == RefusalCode.InputUnsupported));
        return LedgerRules.IsMost(able.Count, nodes.Length) ? null : LedgerWords.NoMajority(row.Account.Name, nodes, able);
    }

    private async Task<Refusal?> WriteAsync(LedgerLog log, List<WalletNote> notes)
    {
        if (await SettleAsync(log, leads: true) is { } refusal)
            return refusal;
        var ends = log.Exists && State.HasEndsDue(LedgerBacklog.EndsInNote) ? await row.ReadEndsAsync() : null;
        if (!await check.StandAsync(notes, log.Draft))
            return LedgerWords.Overtaken;
        if (!log.Exists)
            return await journal.WriteAsync(await holders.OrSeatedAsync(Account), notes);
        var unnoted = await LedgerRefill.AppendKnownAsync(log, [.. ends?.Notes ?? [], .. notes]);
        if (unnoted is null && ends is not null)
            log.Draft.State = log.Draft.State.WithEndsNoted(ends);
        return unnoted;
    }

    private async Task<Refusal?> TendAsync()
    {
        await row.RefreshAsync();
        var refusal = await Reading.AskAsync() ?? (_log!.Exists ? await SpreadAsync() ?? await NoteBacklogAsync() : null);
        if (State != row.Account.Ledger)
            await row.SaveAsync(row.Draft);
        return refusal;
    }

    private async Task<Refusal?> NoteBacklogAsync()
    {
        while (_log!.Exists && State.HasEndsDue(LedgerBacklog.EndsInCall))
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

        var wanted = LedgerRules.RosterOf(nodes, files, State.Rosters);
        var isDue = LedgerRules.IsMost(files.Count(IsCurrent), nodes.Length) && LedgerRules.NextRosters(State.Rosters, wanted) is not null;
        if (isDue && await InTurnAsync(HandOverAsync) is { } unmoved)
            return unmoved;
        if (isDue)
            await _log.VisitAsync(nodes);
        return isDue || State is not { Strays: [], IsBehind: false } ? await Reading.AskAsync() : null;

        bool IsCurrent(HolderFile file) => file.Label != 0 && !taken.IsAfter(file.Tip);

        async Task<Refusal?> HandOverAsync(LedgerLog log) =>
            await SettleAsync(log, leads: false) ?? (await log.HandOverAsync(wanted)).Refusal;
    }

    // Nothing is given up while a majority answers.
    private async Task<Refusal?> AcceptLacksAsync(LedgerLog log)
    {
        var lack = log.Exists ? (await log.ReadAsync()).Refusal : await BeginAsync(log);
        if (lack == LedgerWords.Overtaken || !row.Has(log.Draft))
            return LedgerWords.Overtaken;
        await log.BelieveAsync();
        if (lack is not null)
        {
            if (await SurvivorsAsync(log) is not [_, ..] survivors)
                return new Refusal(
                    RefusalCode.GridUnavailable,
                    $"no node answers that could hold the ledger of '{Account.Name}': start one"
                );
            await row.ChangeAccountAsync(account => AccountPast.Ruled(account, rule => rule with { IsDoubted = true }));
            if ((await log.FoundAsync(survivors)).Refusal is { } unfounded)
                return unfounded;
        }

        return log.Exists ? await refill.RunAsync(log, leads: false, acceptsLacks: true) : null;
    }

    // The ledger of a key that is gone with its nodes goes to a cluster's members.
    private async Task<ImmutableArray<NodeId>> SurvivorsAsync(LedgerLog log)
    {
        var files = await log.VisitAsync(await holders.OrSeatedAsync(Account));
        if (files.Count == 0)
            files = await log.VisitAsync(await holders.OrSeatedAsync(Account with { Key = null }));
        return [.. files.Select(file => file.Node)];
    }
}
