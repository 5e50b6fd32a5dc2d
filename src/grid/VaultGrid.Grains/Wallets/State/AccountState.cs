using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account's database row and its unfinished payments, as last stored. Commits are serialised by a lock, and the database accepts each
/// only on top of the version before. Of two activations one therefore loses, reloads and decides again, so no nonce or coin is handed out
/// twice. Not thread-safe: only the turns of one grain activation use an instance.
/// </summary>
internal sealed partial class AccountState(IWalletStore store, WalletAccount account, TimeProvider time, ILogger logger)
{
    public const int UnlistedMoveEventId = 7107;

    private const int MaxCommitAttempts = 8;

    private readonly GrainLock _lock = new();
    private readonly UnusedPaymentIdCache _lookups = new(store, account.Name);
    private readonly SharedCall<bool> _versionCheck = new();
    private PaymentsUnderWay _underWay = new([]);
    private Task<WalletAccount?>? _committing;
    private bool _isCurrent;

    // Kept until a commit has stored the alarm, since a reload forgets the replica's mark.
    private bool _hasDatabaseGoneBack;

    public WalletAccount Account { get; private set; } = account;

    /// <summary>Hears of each payment that is committed, with its earlier version if that was under way.</summary>
    public Action<Payment?, Payment>? OnCommitted { get; init; }

    /// <summary>This activation's copy of the replicated log. Every commit stores the copy, and every reload replaces it.</summary>
    public LedgerReplica Replica { get; private set; } = new(account.Ledger ?? new());

    /// <summary>
    /// A counter that rises with each reload or ledger replay of the account. A decision from an earlier generation may be stale.
    /// </summary>
    public long Generation { get; private set; }

    /// <summary>The hashes of payments' first transactions that were signed since the last reload, and are not in the ledger yet.</summary>
    public HashSet<string> UnloggedHashes { get; } = [];

    /// <summary>The unfinished payments, in no order. Of batch payouts that share a transaction, only the first is listed.</summary>
    public IReadOnlyCollection<Payment> UnderWay => _underWay.All;

    /// <summary>The unfinished payments that are not mined.</summary>
    public IReadOnlyCollection<Payment> Open => _underWay.Open;

    /// <summary>How many more payments the account accepts now.</summary>
    public int Room => Math.Max(0, Math.Min(WalletLimits.Open - Open.Count, WalletLimits.UnderWay - _underWay.ById.Count));

    public bool HasUnderWay => _underWay.ById.Count > 0;

    public SameAddressAccounts Siblings => field ??= new SameAddressAccounts(store, this);

    private GroupCommit Groups => field ??= new(_lock, CommitGroupAsync, id => FindInFlightPayment(id)?.Batch?.Carrier is not null);

    /// <summary>
    /// True if this log replica is still the account's current one: no reload has replaced it, and no database commit has failed.
    /// </summary>
    public bool IsCurrentReplica(LedgerReplica replica) => _isCurrent && Replica == replica;

    /// <summary>True if this activation has that version of the account, and no commit has failed since it was read.</summary>
    public bool HasVersion(long version) => _isCurrent && Account.Version == version;

    public bool IsPaymentInFlight(Payment payment) => _underWay.ById.ContainsKey(payment.Id);

    public Payment? FindInFlightPayment(string id) => _underWay.ById.GetValueOrDefault(id);

    /// <summary>This account's part of <see cref="IWalletStore.ListWaitingAsync"/>, without bytes: those may overfill a message.</summary>
    public ImmutableArray<Payment> ListWaiting()
    {
        var byInclusion = _underWay.ById.Values.ToLookup(payment => payment.State == PaymentState.Included);
        var waiting = byInclusion[false].Concat(byInclusion[true].OrderBy(payment => payment.Number).Take(1));
        return [.. waiting.Select(payment => payment.WithoutBytes())];
    }

    /// <summary>A payment together with the batch payouts that share its transaction.</summary>
    public IEnumerable<Payment> PaymentsSharingTransaction(Payment payment) =>
        payment.Batch?.Carrier is null ? [payment] : _underWay.ById.Values.Where(payout => payout.Batch == payment.Batch);

    /// <summary>The payments whose nonces or coins an order of this caller must not use.</summary>
    public IEnumerable<Payment> PaymentsReservingFunds(string? caller = null) => UnderWay.Concat(Siblings.PaymentsReservingFunds(caller));

    /// <summary>The unfinished payments with this nonce or a higher one, which a new order of this caller must not reuse.</summary>
    public IEnumerable<Payment> PaymentsFromNonce(ulong nonce, string? caller = null) =>
        _underWay.From(nonce).Concat(Siblings.PaymentsReservingFunds(caller)).Where(payment => payment.Nonce >= nonce);

    /// <summary>Reloads the account if the database has another version.</summary>
    public Task RefreshAsync() =>
        _lock.TakeAsync(async () =>
        {
            _isCurrent = _isCurrent && await store.FindVersionAsync(Account.Name, CancellationToken.None) == Account.Version;
            await LoadAsync();
            return true;
        });

    /// <summary>Like <see cref="RefreshAsync"/>, but waits for the lock only if the stored version differs.</summary>
    public async Task EnsureCurrentAsync()
    {
        var isStored = await _versionCheck.RunAsync(MatchesDatabaseVersionAsync, Freshness.StartedAfterNow);
        if (!isStored || !_isCurrent)
            await RefreshAsync();
    }

    /// <summary>Finds a payment, finished or not.</summary>
    public async ValueTask<Payment?> FindAsync(string id) =>
        _isCurrent && FindInFlightPayment(id) is { } known ? known : await store.FindPaymentAsync(Account.Name, id, CancellationToken.None);

    /// <summary>Finds the payment of an order's id, and remembers a miss so that <see cref="AddAsync"/> needs no second query.</summary>
    public async ValueTask<Payment?> FindByOrderIdAsync(string id)
    {
        var found = _isCurrent && FindInFlightPayment(id) is { } known ? known : await _lookups.QueryAndCacheAsync(id);
        return found?.Id == id ? found : null;
    }

    /// <summary>Finds a payment by its id, ignoring letter case.</summary>
    public async ValueTask<Payment?> FindIgnoringCaseAsync(string id) =>
        FindInFlightPayment(id) ?? await store.FindPaymentInAnyCaseAsync(Account.Name, id, CancellationToken.None);

    /// <summary>Rereads a payment that the running command has already found.</summary>
    public async ValueTask<Payment> GetAsync(string id) => (await FindAsync(id)).StillStored();

    /// <summary>Lists the payments below a sequence number, finished or not, newest first.</summary>
    public Task<IReadOnlyList<Payment>> ListAsync(long below, int limit) =>
        store.ListPaymentsAsync(Account.Name, below, limit, CancellationToken.None);

    /// <summary>Lists the finished payments that were mined in this block or a later one.</summary>
    public Task<IReadOnlyList<Payment>> ListFinishedSinceBlockAsync(ulong block) =>
        store.ListEndedFromAsync(Account.Name, block, CancellationToken.None);

    /// <summary>Finds dropped payments, and skips each whose id has been ordered again.</summary>
    public async Task<List<Payment>> FindDroppedPaymentsAsync(IEnumerable<UntoldDrop> drops)
    {
        var found = new List<Payment>();
        foreach (var drop in drops)
        {
            if (await FindAsync(drop.Id) is { State: PaymentState.Dropped } payment && payment.Number == drop.Number)
                found.Add(payment);
        }

        return found;
    }

    /// <summary>
    /// Reads the payments' final states that the ledger lacks. Takes the lock, to wait for a database commit that is still storing them.
    /// </summary>
    public Task<UnloggedFinalStates> ReadUnloggedFinalStatesAsync() =>
        _lock.TakeAsync(async () =>
        {
            var numbers = Replica.State.NextFinalPaymentsToAppend().ToImmutableArray();
            var payments = new List<Payment>();
            foreach (var run in numbers)
                payments.AddRange((await ListAsync((long)run.Last + 1, (int)(run.Last - run.First + 1))).Reverse());
            var entries = payments
                .Select(payment => payment.WithoutBytes())
                .Chunk(LedgerBacklog.FinalStatesPerEntry)
                .Select(some => new EndsNote { Account = Account.Name, Payments = [.. some] });
            return new UnloggedFinalStates([.. entries], numbers, Replica.State.Corrections);
        });

    /// <summary>Builds a payment under the lock and stores it. If the id is taken, returns the existing payment instead.</summary>
    public Task<Outcome<Payment>> AddAsync(string id, Func<Outcome<Payment>> build) =>
        Groups.EnqueueAsync<Outcome<Payment>>(
            [id],
            () => _lookups.QueryUnlessCachedAsync(id),
            known =>
            {
                if (known is not null && known.Id != id)
                    return (WalletNames.Twin(id, known.Id), []);
                if (known is { FreesId: false })
                    return (known, []);
                return build().Is(out var payment, out var refusal) ? (payment, [payment]) : (refusal, []);
            }
        );

    /// <summary>Inserts or replaces the payment of an id, even a finished one. The new payment is built under the lock.</summary>
    public Task<Outcome<Payment>> UpsertAsync(string id, Func<Payment?, Outcome<Payment>> build) =>
        TransactAsync<Outcome<Payment>>(async () =>
        {
            var known = await store.FindPaymentInAnyCaseAsync(Account.Name, id, CancellationToken.None);
            if (known is not null && known.Id != id)
                return (WalletNames.Twin(id, known.Id), null);
            if (!build(known).Is(out var built, out var refusal))
                return (refusal, null);
            var payment = PaymentCommitRules.WithTimestamp(built, time);
            return (payment, ToDatabaseChange([payment]));
        });

    /// <summary>Applies a change to the current version of a payment, unless the payment has finished.</summary>
    public Task<Payment> ChangeAsync(string id, Func<Payment, Payment> change) =>
        Groups.EnqueueAsync<Payment>(
            [id],
            () => FindAsync(id),
            found =>
            {
                var before = found.StillStored();
                var changed = before.UnlessEnded(change);
                if (changed == before)
                    return (before, []);
                var after = TransitionPayment(before, changed);
                return (after, [after]);
            }
        );

    /// <summary>Compares and swaps several payments in one commit. A payment that has changed since it was read is skipped.</summary>
    public Task ChangeAsync(IReadOnlyList<(Payment Before, Payment After)> changes) =>
        ChangeAsync([
            .. changes
                .Where(change => change.After != change.Before)
                .Select(
                    (string, Func<Payment, Payment>) (change) =>
                        (change.Before.Id, current => ReferenceEquals(current, change.Before) ? change.After : current)
                ),
        ]);

    /// <summary>Applies changes to the current versions of several unfinished payments, in one commit.</summary>
    public Task ChangeAsync(IReadOnlyList<(string Id, Func<Payment, Payment> Change)> changes) =>
        Groups.EnqueueAsync(changes.Select(change => change.Id), () =>
        {
            var changed =
                from change in changes
                let before = FindInFlightPayment(change.Id)
                where before is not null
                let after = change.Change(before)
                where after != before
                select TransitionPayment(before, after);
            return [.. changed];
        });

    /// <summary>Applies a change to the current version of the account's database row.</summary>
    public Task ChangeAccountAsync(Func<WalletAccount, WalletAccount> change) =>
        TransactAsync(() => Task.FromResult<(bool, AccountChange?)>((true, new(change(Account), []))));

    /// <summary>Stores only the replica of the log. Returns false if that replica is outdated.</summary>
    public Task<bool> SaveReplicaAsync(LedgerReplica replica) =>
        _lock.TakeAsync(() => IsCurrentReplica(replica) ? TryCommitAsync(new(Account, [])) : Task.FromResult(false));

    /// <summary>Decides on a change under the lock and commits it. After a version conflict, reloads and decides again.</summary>
    public Task<T> TransactAsync<T>(Func<Task<(T Answer, AccountChange? Change)>> decide) =>
        _lock.TakeAsync(() => CommitWithRetriesAsync(decide));

    /// <summary>Runs a replay of ledger entries under the lock. A replay gets one attempt to commit.</summary>
    public Task<T> ReplayAsync<T>(Func<LedgerReplayHandle, Task<T>> replay) => _lock.TakeAsync(() => replay(new(this)));

    /// <summary>Tells the running commands that their decisions may be stale.</summary>
    public void InvalidateRunningCommands() => Generation++;

    /// <summary>The commit that stores these payments, with the account's counters brought up to date.</summary>
    public AccountChange ToDatabaseChange(IReadOnlyList<Payment> payments) =>
        new(payments.Aggregate(Account, (next, payment) => PaymentCommitRules.UpdateAccountCounters(next, payment, time)), payments);

    /// <summary>
    /// Timestamps a changed payment. A transition that the payment state machine doesn't allow causes a warning but is still stored: it may
    /// record a signature or a block, which no refusal would undo.
    /// </summary>
    public Payment TransitionPayment(Payment before, Payment after, bool isRecovery = false)
    {
        if (!PaymentMoves.IsListed(before.Phase(), after.Phase(), isRecovery))
            LogUnlistedMove(logger, after.Id, after.Account, before.Phase(), after.Phase());
        return PaymentCommitRules.WithTimestamp(after, time);
    }

    private Task<bool> CommitGroupAsync(Func<Task<IEnumerable<Func<Payment[]>>>> readGroup) =>
        CommitWithRetriesAsync<bool>(async () => (true, DryRunChanges(await readGroup())));

    // Applies a group commit's changes in memory, each on top of the last, then undoes them before any other call can see them.
    private AccountChange DryRunChanges(IEnumerable<Func<Payment[]>> decisions)
    {
        var stored = Account;
        var changes = new List<(Payment? Before, Payment After)>();
        try
        {
            foreach (var payment in decisions.SelectMany(decide => decide()))
            {
                changes.Add((FindInFlightPayment(payment.Id), payment));
                _underWay.Put(payment);
                Account = PaymentCommitRules.UpdateAccountCounters(Account, payment, time);
            }

            return new(Account, [.. changes.Select(change => change.After)]);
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

    private async Task<T> CommitWithRetriesAsync<T>(Func<Task<(T Answer, AccountChange? Change)>> decide)
    {
        for (var attempt = 0; attempt < MaxCommitAttempts; attempt++)
        {
            await LoadAsync();
            var (answer, change) = await decide();
            if (change is null || (change.Payments.Count == 0 && change.Account == Account))
                return answer;
            var isCommitted = await TryCommitAsync(change);
            if (isCommitted)
                return answer;
        }

        throw new InconsistentStateException($"Another activation keeps changing the account '{Account.Name}'.");
    }

    private async Task<bool> TryCommitAsync(AccountChange change)
    {
        var changed = PaymentCommitRules.PropagateToBatchPayouts([.. change.Payments], _underWay.ById.Values);
        var now = time.GetUtcNow();

        // A dropped payment's event is deferred until the ledger has the drop, since a backend may refund on that event.
        var published = await FindDroppedPaymentsAsync(Account.Untold.Except(change.Account.Untold));
        var isDeferred = changed.ToLookup(payment => PaymentCommitRules.DefersDropEvent(payment, change));
        var next = PaymentCommitRules.WithPendingDropEvents(change, changed, isDeferred[true], now) with
        {
            EventVersion = Math.Max(Account.EventVersion + 1, now.ToUnixTimeMilliseconds()),
        };
        change = AddReplicaToCommit(change with { Account = next, Payments = changed });
        var events = WalletEvents.Of(Account, change.Account, _underWay.ById, [.. isDeferred[false], .. published], now);
        WalletAccount? stored = null;
        try
        {
            _committing = store.CommitAsync(change with { Events = events });
            stored = await _committing;
        }
        finally
        {
            // An exception also forces a reload: the write may have succeeded, and only its answer been lost.
            _isCurrent = stored is not null;
            _committing = null;
        }

        if (stored is null)
            return false;
        (Account, _hasDatabaseGoneBack) = (stored, false);
        Replica.MarkSaved(change.Notes.Select(entry => entry.Place));
        foreach (var payment in changed)
        {
            OnCommitted?.Invoke(FindInFlightPayment(payment.Id), payment);
            TrackUnloggedSignature(payment);
            _lookups.Forget(payment.Id);
            _underWay.Put(payment);
        }

        return true;
    }

    private AccountChange AddReplicaToCommit(AccountChange change)
    {
        if (Account.Parent is not null)
            return change;
        Replica.KeepVersionBeforeReplay();
        Replica.TrackUnloggedPayments(change.Payments, change.Noted, _underWay.ById);
        var hasNewKey = change.Account.Key != Account.Key;
        if (hasNewKey)
            Replica.BeginAccountKeyChange();
        return change with
        {
            Account = change.Account with { Ledger = Replica.State },
            Notes = [.. Replica.Unsaved.Values.Select(entry => new StoredNote(Account.Name, entry.Place, entry.Bytes))],
            Place = hasNewKey ? change.Account.Place() : null,
        };
    }

    private void TrackUnloggedSignature(Payment next)
    {
        if (next.Versions[0].Hash is not { } hash)
            return;
        if (next.State != PaymentState.AwaitsNode)
            UnloggedHashes.Remove(hash);
        else if (FindInFlightPayment(next.Id) is { State: PaymentState.AwaitsSignature })
            UnloggedHashes.Add(hash);
    }

    private async Task<bool> MatchesDatabaseVersionAsync()
    {
        var known = Account.Version;
        var stored = await store.FindVersionAsync(Account.Name, CancellationToken.None);
        if (stored == known || stored == Account.Version)
            return true;
        if (_committing is not { } own)
            return false;

        // The newer row version may be from this activation's own commit, which the database has not acknowledged yet.
        await Task.WhenAny(own);
        return own.IsCompletedSuccessfully && await own is { } written && written.Version == stored;
    }

    // The account is read before the payments: if a commit comes in between, the account's old version makes the next commit fail.
    private async Task LoadAsync()
    {
        if (_isCurrent)
            return;
        var stored = (await store.FindAccountAsync(Account.Name, CancellationToken.None)).StillStored();
        var payments = await store.ListUnderWayAsync(Account.Name, CancellationToken.None);
        Replica = new LedgerReplica(stored.Ledger ?? new()) { LoadedVersion = stored.EventVersion };
        _hasDatabaseGoneBack |= stored.EventVersion < Account.EventVersion && stored.Parent is null;
        if (_hasDatabaseGoneBack)
            Replica.MarkDatabaseWentBack(stored.Name, time.GetUtcNow());
        Account = stored;
        UnloggedHashes.Clear();
        _lookups.Clear();
        InvalidateRunningCommands();
        _underWay = new PaymentsUnderWay(payments);
        _isCurrent = true;
    }

    [LoggerMessage(
        EventId = UnlistedMoveEventId,
        Level = LogLevel.Warning,
        Message = "Payment {Payment} of account {Account} makes an unlisted move from {From} to {To}; it goes on, but report this as a bug"
    )]
    private static partial void LogUnlistedMove(ILogger logger, string payment, string account, PaymentPhase from, PaymentPhase to);

    /// <summary>The operations that a ledger replay may use while it holds the account's lock.</summary>
    internal sealed class LedgerReplayHandle(AccountState state)
    {
        public Task LoadAsync() => state.LoadAsync();

        public Task<bool> TryCommitAsync(AccountChange change) => state.TryCommitAsync(change);
    }
}
