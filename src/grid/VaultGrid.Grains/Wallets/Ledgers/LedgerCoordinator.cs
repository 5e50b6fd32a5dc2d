using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Runs an account's ledger operations one at a time, so that an entry is appended only after the database has applied all earlier ones
/// (SPEC.md, "Invariants", I9). An operation goes on after its caller has timed out. Not thread-safe: one activation owns it.
/// </summary>
internal sealed class LedgerCoordinator(
    AccountState row,
    Func<LedgerReplica, ReplicatedLog> openLog,
    LedgerHolders holders,
    LedgerReplay replay,
    LedgerEntryValidator validator,
    LegacyJournal journal,
    TimeProvider time
) : ILedger
{
    private const int MaxAttempts = 4;

    private static readonly TimeSpan CallerTimeout = TimeSpan.FromSeconds(10);

    private readonly GrainLock _lock = new();
    private readonly SharedCall<Refusal?> _read = new();
    private readonly SharedCall<Refusal?> _catchUp = new();
    private readonly SharedCall<Refusal?> _maintenance = new();
    private ReplicatedLog? _log;

    /// <summary>How far the running replay of the ledger into the database has come; null if none is running.</summary>
    public RefillProgress? Progress =>
        State.IsBehind && _catchUp.Latest is { IsCompleted: false }
            ? new(row.Replica.LastApplied.Number, row.Replica.LastEntry.Number)
            : null;

    private LedgerState State => row.Replica.State;

    private WalletAccount Account => row.Account with { Ledger = State };

    public Task<Refusal?> CatchUpAsync() => CatchUpAsync(CallerTimeout);

    public async Task<Refusal?> CatchUpAsync(TimeSpan timeout)
    {
        if (row.Replica.IsCaughtUp && !State.IsMoving)
            return null;
        return await AwaitWithTimeoutAsync(_catchUp.RunAsync(ReadAsync, Freshness.InFlight), timeout);
    }

    public Task<Refusal?> ReadMajorityAsync() => AwaitWithTimeoutAsync(ReadAsync(), CallerTimeout);

    public async Task<Refusal?> AppendAsync(IEnumerable<WalletNote> entries)
    {
        var appended = entries.ToList();
        if (appended.Count == 0)
            return null;
        return await AwaitWithTimeoutAsync(RunLockedAsync(log => ValidateAndAppendAsync(log, appended)), CallerTimeout);
    }

    public async Task<Refusal?> CheckpointAsync(long payment)
    {
        if (payment <= row.Replica.LastCheckpointedPayment || !State.IsSeeded)
            return null;
        return await AwaitWithTimeoutAsync(RunLockedAsync(log => AppendCheckpointAsync(log, payment)), CallerTimeout);
    }

    /// <summary>
    /// Catches the database and all followers up, and reconfigures if the key's nodes have changed. A timeout is no refusal.
    /// </summary>
    /// <param name="acceptsLacks">The operator's <c>--accept-lacks</c>: go on without a lost majority, and the entries it had.</param>
    public async Task<Refusal?> MaintainAsync(bool acceptsLacks)
    {
        var maintenance = acceptsLacks ? RecoverAndMaintainAsync() : _maintenance.RunAsync(RunMaintenanceAsync, Freshness.InFlight);
        var hasEnded = await maintenance.EndsWithinAsync(CallerTimeout, time, CancellationToken.None);
        return hasEnded ? await maintenance : null;
    }

    /// <summary>Clears the count of restored payments and addresses, once <c>wallet repair</c> has reported it.</summary>
    public async Task ClearRestoredCountAsync()
    {
        if (row.Replica.TryClearRestoredRecordCount())
            await row.SaveReplicaAsync(row.Replica);
    }

    private async Task<Refusal?> AwaitWithTimeoutAsync(Task<Refusal?> operation, TimeSpan timeout)
    {
        if (await operation.EndsWithinAsync(timeout, time, CancellationToken.None))
            return await operation;
        return State.IsBehind ? LedgerRefusals.CatchingUp(row.Account.Name, State) : LedgerRefusals.TimedOut(row.Account.Name);
    }

    // Retries an operation that failed because another leader had written, or because the account's database row had changed under it.
    private Task<Refusal?> RunLockedAsync(Func<ReplicatedLog, Task<Refusal?>> operation) =>
        _lock.TakeAsync(async () =>
        {
            for (var attempt = 0; attempt < MaxAttempts; attempt++)
            {
                if (!row.IsCurrentReplica(row.Replica))
                    await row.RefreshAsync();
                _log = _log?.Replica == row.Replica ? _log : openLog(row.Replica);
                try
                {
                    var refusal = await operation(_log);
                    if (refusal is null || (!refusal.IsStale() && row.IsCurrentReplica(_log.Replica)))
                        return refusal;
                }
                catch (InconsistentStateException)
                {
                    await row.RefreshAsync();
                }
            }

            return LedgerRefusals.Stale;
        });

    // A read that began before the caller asked could miss an entry that another silo has just committed.
    private Task<Refusal?> ReadAsync() =>
        _read.RunAsync(() => RunLockedAsync(log => ReplayAsync(log, asLeader: false)), Freshness.StartedAfterNow);

    // Applies all committed entries to the database. Afterwards the log exists, unless most nodes only know the legacy journal.
    private async Task<Refusal?> ReplayAsync(ReplicatedLog log, bool asLeader)
    {
        if (!log.Exists)
        {
            if (await FindOrCreateLogAsync(log) is { } bootstrapFailure)
                return bootstrapFailure;
        }

        if (log.Exists)
        {
            if (await replay.RunAsync(log, asLeader) is { } replayFailure)
                return replayFailure;
        }
        else if (!asLeader || !log.Replica.HasReplayed)
        {
            if (await replay.ReplayLegacyJournalAsync(log.Replica) is { } journalFailure)
                return journalFailure;
        }

        log.Replica.MarkReplayed();
        return row.IsCurrentReplica(log.Replica) ? null : LedgerRefusals.Stale;
    }

    private async Task<Refusal?> FindOrCreateLogAsync(ReplicatedLog log)
    {
        var intended = await holders.OfAsync(Account);
        var round = await log.FindExistingLogAsync(intended.Refusal is null ? intended.Value : []);
        if (log.Exists)
            return null;

        // A node's log file that fails its MAC check may be the ledger's last copy, so no empty ledger is bootstrapped beside it.
        if (log.UnverifiedFile is { } unverified)
            return unverified;
        if (!intended.Is(out var nodes, out var refusal))
            return refusal;

        var answered = nodes.Intersect(round.Answered.Select(file => file.Node)).ToList();
        if (Quorum.IsMajority(answered.Count, nodes.Length))
            return (await log.BootstrapAsync(nodes)).Refusal;

        // If a majority needs enclaves that are too old for ledgers, the account keeps using the legacy journal.
        answered.AddRange(nodes.Where(round.IsLegacyEnclave));
        return Quorum.IsMajority(answered.Count, nodes.Length) ? null : LedgerRefusals.NoMajority(row.Account.Name, nodes, answered);
    }

    private async Task<Refusal?> ValidateAndAppendAsync(ReplicatedLog log, List<WalletNote> entries)
    {
        if (await ReplayAsync(log, asLeader: true) is { } replayFailure)
            return replayFailure;
        UnloggedFinalStates? settlements = null;
        if (log.Exists && State.HasFinalPaymentsToAppend(LedgerBacklog.FinalStatesPerEntry))
            settlements = await row.ReadUnloggedFinalStatesAsync();
        if (!await validator.MatchDatabaseAsync(entries, log.Replica))
            return LedgerRefusals.Stale;
        if (!log.Exists)
            return await journal.WriteAsync(await holders.OrVotersAsync(Account), entries);

        if (await LedgerReplay.AppendAndMarkAppliedAsync(log, [.. settlements?.Entries ?? [], .. entries]) is { } appendFailure)
            return appendFailure;
        if (settlements is not null)
            log.Replica.MarkFinalStatesAppended(settlements);
        return null;
    }

    // The row announces the checkpoint first. So only a row that went back, and none that a crash left, is surprised by it.
    private async Task<Refusal?> AppendCheckpointAsync(ReplicatedLog log, long payment)
    {
        if (await ReplayAsync(log, asLeader: true) is { } replayFailure)
            return replayFailure;

        // Calls whose callers have timed out may have queued up.
        if (payment <= log.Replica.LastCheckpointedPayment)
            return null;

        log.Replica.AnnounceCheckpoint();
        if (!await row.SaveReplicaAsync(log.Replica))
            return LedgerRefusals.Stale;

        var checkpoint = new EndsNote { Account = Account.Name, Payments = [] };
        if (await LedgerReplay.AppendAndMarkAppliedAsync(log, [checkpoint]) is { } refusal)
            return refusal;

        log.Replica.LastCheckpointedPayment = Math.Min(payment, Account.Payments);
        return null;
    }

    private async Task<Refusal?> RunMaintenanceAsync()
    {
        await row.RefreshAsync();
        var refusal = await MaintainLogAsync();
        if (State != row.Account.Ledger)
            await row.SaveReplicaAsync(row.Replica);
        return refusal;
    }

    private async Task<Refusal?> MaintainLogAsync()
    {
        if (await ReadAsync() is { } readFailure)
            return readFailure;
        if (!_log!.Exists)
            return null;
        if (await CatchUpAndReconfigureAsync() is { } replicationFailure)
            return replicationFailure;
        return await AppendBacklogAsync();
    }

    // Copies the log to the key's nodes, and makes them the voters once a majority has it. Copying runs outside the lock, so payments go
    // on.
    private async Task<Refusal?> CatchUpAndReconfigureAsync()
    {
        var nodes = await holders.OrVotersAsync(Account);
        var applied = row.Replica.LastApplied;
        var files = await _log!.CatchUpFollowersAsync(nodes);
        if (!files.TrueForAll(IsCaughtUp))
        {
            if (await RunLockedAsync(log => ReplayAsync(log, asLeader: true)) is { } electionFailure)
                return electionFailure;
            files = await _log.CatchUpFollowersAsync(nodes);
        }

        var target = JointConsensus.TargetConfiguration(nodes, files, State.Rosters);
        var isTargetReady =
            Quorum.IsMajority(files.Count(IsCaughtUp), nodes.Length) && !JointConsensus.AddsOnlyNonVoters(State.Rosters, target);
        var reconfigures = isTargetReady && JointConsensus.NextStep(State.Rosters, target) is not null;
        if (reconfigures)
        {
            if (await RunLockedAsync(log => ReconfigureAsync(log, target)) is { } reconfigurationFailure)
                return reconfigurationFailure;
            await _log.CatchUpFollowersAsync(nodes);
        }

        var hasEntriesToApply = reconfigures || State is not { Strays: [], IsBehind: false };
        if (!hasEntriesToApply)
            return null;
        return await ReadAsync();

        bool IsCaughtUp(HolderFile file) => file.Label != 0 && !applied.IsAfter(file.Tip);
    }

    private async Task<Refusal?> ReconfigureAsync(ReplicatedLog log, Roster target)
    {
        if (await ReplayAsync(log, asLeader: false) is { } refusal)
            return refusal;
        return (await log.ReconfigureAsync(target)).Refusal;
    }

    private async Task<Refusal?> AppendBacklogAsync()
    {
        while (_log!.Exists && State.HasFinalPaymentsToAppend(LedgerBacklog.FinalStatesPerCall))
        {
            if (await RunLockedAsync(log => ValidateAndAppendAsync(log, [])) is { } refusal)
                return refusal;
        }

        if (!State.AwaitsLines || !await journal.IsFullyIndexedAsync())
            return null;
        return await RunLockedAsync(ImportRestOfLegacyJournalAsync);
    }

    private async Task<Refusal?> ImportRestOfLegacyJournalAsync(ReplicatedLog log)
    {
        if (await ReplayAsync(log, asLeader: true) is { } refusal)
            return refusal;
        return await replay.ImportRestOfLegacyJournalAsync(log);
    }

    private async Task<Refusal?> RecoverAndMaintainAsync()
    {
        if (await RunLockedAsync(ForceRecoveryAsync) is { } refusal)
            return refusal;
        return await RunMaintenanceAsync();
    }

    // Forces a new voter set only if no majority answers, so that an operator's disaster recovery loses no entry of a healthy ledger.
    private async Task<Refusal?> ForceRecoveryAsync(ReplicatedLog log)
    {
        Refusal? readFailure;
        if (log.Exists)
            readFailure = (await log.ReadAsync()).Refusal;
        else
            readFailure = await FindOrCreateLogAsync(log);
        if (readFailure.IsStale() || !row.IsCurrentReplica(log.Replica))
            return LedgerRefusals.Stale;

        await log.AcceptLogsWithoutMacsAsync();
        if (readFailure is not null)
        {
            if (await BootstrapOnSurvivorsAsync(log) is { } bootstrapFailure)
                return bootstrapFailure;
        }

        if (!log.Exists)
            return null;
        return await replay.RunAsync(log, asLeader: false, acceptsLoss: true);
    }

    private async Task<Refusal?> BootstrapOnSurvivorsAsync(ReplicatedLog log)
    {
        var survivors = await log.CatchUpFollowersAsync(await holders.OrVotersAsync(Account));

        // If all nodes that held the account's key are gone, the ledger is restarted on the members of an enclave cluster.
        if (survivors.Count == 0)
            survivors = await log.CatchUpFollowersAsync(await holders.OrVotersAsync(Account with { Key = null }));
        if (survivors.Count == 0)
            return LedgerRefusals.NoNodeReachable(Account.Name);

        // Recovery without a quorum may lose ledger entries, so the account must look on the chain for payments that the ledger lacks.
        await row.ChangeAccountAsync(account => ExternalTransactionRules.Change(account, rule => rule with { IsDoubted = true }));
        return (await log.BootstrapAsync([.. survivors.Select(file => file.Node)])).Refusal;
    }
}
