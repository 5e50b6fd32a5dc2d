using System.Runtime.CompilerServices;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// One activation's copy of a ledger, and the only writer of <see cref="LedgerState"/>. The account's next database transaction saves the
/// replica; reloading the account's database row replaces it. I1, I2 and so on are from Ledgers/SPEC.md, "Invariants".
/// </summary>
internal sealed class LedgerReplica(LedgerState stored)
{
    private readonly Dictionary<NotePlace, LedgerRecord> _unsaved = [];

    /// <summary>The initial ledger state of an account that the database had lost, and whose whole ledger must be replayed.</summary>
    public static LedgerState AwaitingReplay => new() { IsBehind = true };

    /// <summary>The part of the replica that is stored in the account's database row.</summary>
    public LedgerState State { get; private set; } = stored;

    /// <summary>The account's event version as it was loaded: the time of its last change in milliseconds, or 0 for none.</summary>
    public long LoadedVersion { get; init; }

    /// <summary>Raft's currentTerm: the highest term that any leader is known to have claimed. Never falls.</summary>
    public long CurrentTerm => State.Term;

    /// <summary>The term and index of the newest known entry, committed or not. Never falls.</summary>
    public NotePlace LastEntry => State.Tip;

    /// <summary>
    /// Raft's commitIndex, with its term. Never falls, and is not stored: a new replica starts from the last applied entry.
    /// </summary>
    public NotePlace LastCommitted { get; private set; } = stored.Taken;

    /// <summary>Raft's lastApplied: the database has the effects of all entries up to this one.</summary>
    public NotePlace LastApplied => State.Taken;

    /// <summary>
    /// False until the ledger was replayed after the account was loaded. Until then, a restored database may lack payments.
    /// </summary>
    public bool HasReplayed { get; private set; }

    /// <summary>
    /// True if the ledger was replayed and no node has shown newer entries since. Only then are nonces and coins assigned.
    /// </summary>
    public bool IsCaughtUp => HasReplayed && !State.IsBehind;

    /// <summary>The entries that the account's next database transaction must store.</summary>
    public IReadOnlyDictionary<NotePlace, LedgerRecord> Unsaved => _unsaved;

    /// <summary>The number of the newest payment that this replica has appended a checkpoint for.</summary>
    public long LastCheckpointedPayment { get; set; }

    private long VersionBeforeReplay => State.VersionBeforeReplay ?? LoadedVersion;

    public void BeginElection(long term)
    {
        AssertInvariant(term > CurrentTerm, "I1: an election must raise the term");
        State = State with { Term = term };
    }

    /// <summary>Adopts a higher term found in a follower's log, which ends this replica's leadership.</summary>
    public void ObserveTerm(long term)
    {
        if (term > CurrentTerm)
            State = State with { Term = term };
    }

    /// <summary>Appends a new leader's first entry, the only kind of entry that may change the configuration.</summary>
    /// <param name="entry">The encoded <paramref name="start"/>.</param>
    /// <param name="start">The term's predecessor entry and configurations.</param>
    /// <param name="previous">The configurations in force at the predecessor entry.</param>
    public void BeginTerm(LedgerRecord entry, TermNote start, ImmutableArray<Roster> previous)
    {
        AssertInvariant(start.Follows == LastEntry, "I3: a term must follow the newest known entry");
        if (!start.IsFounding && !JointConsensus.AreSameConfigurations(previous, start.Rosters))
        {
            AssertInvariant(start.Follows == LastCommitted, "I5: a reconfiguration must follow a committed entry");
            AssertInvariant(
                JointConsensus.IsValidTransition(previous, start.Rosters),
                "I5: a reconfiguration must pass through a joint configuration"
            );
        }

        Append(entry);
    }

    /// <summary>Appends an entry that this replica wrote as the leader.</summary>
    public void Append(LedgerRecord entry)
    {
        AssertInvariant(entry.Place.Term == CurrentTerm, "I2: a leader may append only in the current term");
        AddUnsavedEntry(entry);
    }

    /// <summary>Adds an entry read from a follower's log. An unknown newer entry blocks the account until the ledger is replayed.</summary>
    public void Receive(LedgerRecord entry)
    {
        ObserveTerm(entry.Place.Term);
        if (entry.Place.IsAfter(LastEntry))
            MarkDatabaseBehind();
        AddUnsavedEntry(entry);
    }

    /// <summary>Advances the commit index to the entry if the followers' answers satisfy the commit rule.</summary>
    public bool TryCommit(NotePlace entry, ImmutableArray<Roster> configurations, IReadOnlyList<HolderFile> answered)
    {
        if (!Quorum.IsCommitted(entry, configurations, answered))
            return false;
        AssertInvariant(!LastCommitted.IsAfter(entry), "I4: the commit index must not fall");
        LastCommitted = entry;
        return true;
    }

    public void MarkApplied(NotePlace entry)
    {
        AssertInvariant(!entry.IsAfter(LastCommitted), "I8: only committed entries may be applied");
        State = State with { Taken = entry };
    }

    /// <summary>Keeps the committed configurations in the database, for maintenance and status. Quorums use the ones in the log.</summary>
    public void ApplyConfigurations(ImmutableArray<Roster> configurations) => State = State with { Rosters = configurations };

    /// <summary>Records how far a follower's log was read or written, like Raft's matchIndex.</summary>
    public void UpdateFile(HolderFile file)
    {
        AssertInvariant(
            file.Label == 0 || !file.LostLabels.Contains(file.Label),
            "I6: a file that lost records must not vote under its old label"
        );
        State = State with { Files = State.Files.RemoveAll(other => other.Node == file.Node).Add(file) };
    }

    public void MarkSaved(IEnumerable<NotePlace> entries)
    {
        foreach (var entry in entries)
            _unsaved.Remove(entry);
    }

    /// <summary>
    /// Remembers the last entry of a log branch that a forced recovery from quorum loss cut off. Its payments may have been sent.
    /// </summary>
    public void AddOrphanedBranch(NotePlace last) => State = State with { Strays = [.. State.Strays.Union([last])] };

    public void RemoveOrphanedBranch(NotePlace last) => State = State with { Strays = State.Strays.Remove(last) };

    public void AddMacKeys(IEnumerable<Hash256> keys)
    {
        if (keys.Except(State.SealKeys).ToList() is [_, ..] added)
            State = State with { SealKeys = State.SealKeys.AddRange(added) };
    }

    /// <summary>Makes a known MAC key the one that authenticates new log records.</summary>
    public void SetCurrentMacKey(Hash256 key)
    {
        if (State.SealKeys[0] != key)
            State = State with { SealKeys = [key, .. State.SealKeys.Remove(key)] };
    }

    /// <summary>Marks the database as behind the ledger, which blocks the account's payments until <see cref="FinishReplay"/>.</summary>
    public void MarkDatabaseBehind() => State = State with { IsBehind = true };

    /// <summary>Call before each transaction. Until the replay, a change must not hide how far the database had gone back.</summary>
    public void KeepVersionBeforeReplay()
    {
        if (!IsCaughtUp)
            State = State with { VersionBeforeReplay = VersionBeforeReplay };
    }

    /// <summary>Adds to the count of payments and addresses that the database had lost, which raises the account's alarm.</summary>
    public void AddRestoredRecordCount(RecoveredAccountReport restored, DateTimeOffset now)
    {
        var (name, sent, dropped, addresses) = State.Refilled?.Counts ?? new(restored.Name, 0, 0, 0);
        var counts = new RecoveredAccountReport(name, sent + restored.Sent, dropped + restored.Dropped, addresses + restored.Addresses);
        DateTimeOffset? since = VersionBeforeReplay > 0 ? DateTimeOffset.FromUnixTimeMilliseconds(VersionBeforeReplay) : null;
        State = State with
        {
            IsBehind = true,
            Refilled = new(State.Refilled?.Noticed ?? now, counts, IsComplete: false) { Since = since },
        };
    }

    /// <summary>Raises the same alarm for a loss that isn't counted, such as of unsigned orders or decisions on deposits.</summary>
    public void MarkDatabaseWentBack(string account, DateTimeOffset now) => AddRestoredRecordCount(new(account, 0, 0, 0), now);

    /// <summary>Records that the next entry will be a checkpoint.</summary>
    public void AnnounceCheckpoint() => State = State with { AnnouncedCheckpoint = LastEntry.Number + 1 };

    /// <summary>Has the chain rescanned from this block or an earlier one, for deposits to restored addresses.</summary>
    public void ScheduleDepositRescan(ulong block) => State = State with { RescanFrom = Math.Min(block, State.RescanFrom ?? block) };

    /// <summary>Records that the account has moved to another key, so its deposit addresses need new derivation paths.</summary>
    public void BeginAccountKeyChange() => State = State with { IsMoving = true };

    /// <summary>
    /// Ends a ledger replay: unblocks the account, and clears its data-loss alarm, pending key change and pending deposit rescan.
    /// </summary>
    public void FinishReplay() =>
        State = State with
        {
            IsMoving = false,
            IsBehind = false,
            RescanFrom = null,
            Refilled = State.Refilled is { } restored ? restored with { IsComplete = true } : null,
        };

    public void MarkReplayed()
    {
        HasReplayed = true;
        if (State.VersionBeforeReplay is not null)
            State = State with { VersionBeforeReplay = null };
    }

    /// <summary>Clears the count of restored payments and addresses, unless the replay is still running.</summary>
    public bool TryClearRestoredRecordCount()
    {
        if (State.Refilled is not { IsComplete: true })
            return false;
        State = State with { Refilled = null };
        return true;
    }

    /// <summary>Records that the ledger has the account's history from before the ledger existed.</summary>
    public void MarkHistoryBackfilled(SeededNote entry) => State = State with { IsSeeded = true, AwaitsLines = entry.AwaitsLines };

    /// <summary>Records whether every node's legacy journal was read to its end.</summary>
    public void MarkLegacyJournalRead(bool isComplete) => State = State with { AwaitsLines = !isComplete };

    /// <summary>Moves the read position in one cluster's legacy journal.</summary>
    public void AdvanceLegacyJournalCursor(NotePlace from, NotePlace to) =>
        State = State with { Journals = State.Journals.Remove(from).Add(to) };

    /// <summary>Adds a database transaction's new signatures and final states to the backlog of changes that the ledger lacks.</summary>
    /// <param name="changed">The payments that the transaction writes.</param>
    /// <param name="replayed">The ids of the payments whose changes come from the ledger itself.</param>
    /// <param name="before">The payments in flight before the transaction, by id.</param>
    public void TrackUnloggedPayments(
        IReadOnlyList<Payment> changed,
        IEnumerable<string> replayed,
        IReadOnlyDictionary<string, Payment> before
    )
    {
        var unlogged = changed.Where(payment => !replayed.Contains(payment.Id)).ToList();
        var settled = unlogged.FindAll(payment => LedgerBacklog.HasFinalityChanged(before.GetValueOrDefault(payment.Id), payment));
        var signed = unlogged.Where(payment =>
            State.IsSeeded && LedgerBacklog.IsNewlySigned(before.GetValueOrDefault(payment.Id), payment)
        );
        var movedOn = changed.Where(payment => payment.State != PaymentState.AwaitsNode);
        State = State with
        {
            UnnotedEnds = State.UnnotedEnds.With(PaymentNumberRanges(settled)),
            Corrections = State.Corrections + settled.Count(payment => !payment.LostEnds.IsEmpty),
            UnnotedSignatures = State.UnnotedSignatures.With(PaymentNumberRanges(signed)).Without(PaymentNumberRanges(movedOn)),
        };
    }

    public void MarkSignaturesAppended(IEnumerable<Payment> payments) =>
        State = State with { UnnotedSignatures = State.UnnotedSignatures.Without(PaymentNumberRanges(payments)) };

    /// <summary>Marks payments' final states as written to the ledger, unless a reorg may have changed them since they were read.</summary>
    public void MarkFinalStatesAppended(UnloggedFinalStates logged)
    {
        if (State.Corrections != logged.Corrections)
            return;
        var left = State.UnnotedEnds.Without(logged.Numbers);
        State = State with { UnnotedEnds = left, Corrections = left.IsEmpty ? 0 : State.Corrections };
    }

    private static IEnumerable<NonceRun> PaymentNumberRanges(IEnumerable<Payment> payments) =>
        payments.Select(payment => new NonceRun((ulong)payment.Number, (ulong)payment.Number));

    // A violated invariant is a bug. Failing the call before the state changes is safer than paying from that state.
    private static void AssertInvariant(bool holds, string invariant, [CallerMemberName] string transition = "")
    {
        if (!holds)
            throw new InvalidOperationException($"{transition} would violate the ledger's invariant {invariant}.");
    }

    private void AddUnsavedEntry(LedgerRecord entry)
    {
        _unsaved.TryAdd(entry.Place, entry);
        if (entry.Place.IsAfter(State.Tip))
            State = State with { Tip = entry.Place };
    }
}
