using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account and its payments under way, as they were stored last. Changes follow each other, and the store takes one only from who knows
/// the one before: of two activations one loses, reads anew and decides again. So no nonce and no coin is handed out twice. Used on the
/// turns of one activation.
/// </summary>
internal sealed partial class AccountState(IWalletStore store, WalletAccount account, TimeProvider time, ILogger logger)
{
    public const int UnlistedMoveEventId = 7107;

    private const int Tries = 8;

    // How long an account with nothing under way goes on watching its newest final block. Later, its next command looks.
    private static readonly TimeSpan WatchTime = TimeSpan.FromDays(1);

    private readonly GrainLock _lock = new();
    private readonly IdLookups _lookups = new(store, account.Name);
    private PaymentsUnderWay _underWay = new([]);
    private SingleFlight<bool>? _checking;
    private Task<WalletAccount?>? _committing;
    private bool _isCurrent;

    public WalletAccount Account { get; private set; } = account;

    /// <summary>In no order, and without the payouts that another carries.</summary>
    public IReadOnlyCollection<Payment> UnderWay => _underWay.All;

    /// <summary>Those of them that are in no block.</summary>
    public IReadOnlyCollection<Payment> Open => _underWay.Open;

    /// <summary>How many more payments the account takes now.</summary>
    public int Room => Math.Max(0, Math.Min(WalletLimits.Open - Open.Count, WalletLimits.UnderWay - _underWay.ById.Count));

    public bool HasUnderWay => _underWay.ById.Count > 0;

    public SiblingAccounts Siblings => field ??= new SiblingAccounts(store, this);

    /// <summary>The payments whose nonces or coins an order of this caller must leave alone.</summary>
    public IEnumerable<Payment> Holding(string? caller = null) => UnderWay.Concat(Siblings.Holding(caller));

    /// <summary>The same, of those that have this nonce or a higher one.</summary>
    public IEnumerable<Payment> HoldingFrom(ulong nonce, string? caller = null) =>
        _underWay.From(nonce).Concat(Siblings.Holding(caller)).Where(payment => payment.Nonce >= nonce);

    /// <summary>Reads what another activation has stored.</summary>
    public Task RefreshAsync() =>
        _lock.TakeAsync(async () =>
        {
            _isCurrent = _isCurrent && await store.FindVersionAsync(Account.Name, CancellationToken.None) == Account.Version;
            await LoadAsync();
            return true;
        });

    /// <summary>The same without queueing behind commits, where the database has the row that this activation knows.</summary>
    public async Task CheckAsync()
    {
        if (!await (_checking ??= new(IsStoredAsync)).AskAsync() || !_isCurrent)
            await RefreshAsync();
    }

    /// <summary>A payment, ended or not.</summary>
    public async ValueTask<Payment?> FindAsync(string id) =>
        _isCurrent && _underWay.ById.TryGetValue(id, out var known)
            ? known
            : await store.FindPaymentAsync(Account.Name, id, CancellationToken.None);

    /// <summary>The same, for an order that may go on to <see cref="AddAsync"/>.</summary>
    public async ValueTask<Payment?> FindOrderedAsync(string id)
    {
        var found = _isCurrent && _underWay.ById.TryGetValue(id, out var known) ? known : await _lookups.AskAsync(id);
        return found?.Id == id ? found : null;
    }

    /// <summary>A payment that the running command has seen before.</summary>
    public async ValueTask<Payment> GetAsync(string id) => (await FindAsync(id)).StillStored();

    /// <summary>Payments below a number, ended or not, newest first.</summary>
    public Task<IReadOnlyList<Payment>> ListAsync(long below, int limit) =>
        store.ListPaymentsAsync(Account.Name, below, limit, CancellationToken.None);

    /// <summary>The payments that have ended in this block or a later one.</summary>
    public Task<IReadOnlyList<Payment>> ListEndedFromAsync(ulong block) =>
        store.ListEndedFromAsync(Account.Name, block, CancellationToken.None);

    /// <summary>
    /// Adds a payment, which is made of the ledger as it is under the lock; where its id is taken, answers the one that has it.
    /// </summary>
    public Task<Outcome<Payment>> AddAsync(string id, Func<Outcome<Payment>> make) =>
        DecideInGroupAsync<Outcome<Payment>>(
            [id],
            () => _lookups.RecallAsync(id),
            known =>
            {
                if (known is not null && known.Id != id)
                    return (WalletNames.Twin(id, known.Id), []);
                if (known is { FreesId: false })
                    return (known, []);
                return make().Is(out var payment, out var refusal) ? (payment, [payment]) : (refusal, []);
            }
        );

    /// <summary>Gives an id the payment that is made of what it has under the lock, ended or not.</summary>
    public Task<Outcome<Payment>> AdoptAsync(string id, Func<Payment?, Outcome<Payment>> make) =>
        DecideAsync<Outcome<Payment>>(async () =>
        {
            var known = await store.FindPaymentInAnyCaseAsync(Account.Name, id, CancellationToken.None);
            if (known is not null && known.Id != id)
                return (WalletNames.Twin(id, known.Id), []);
            return make(known).Then<Payment>(made => Stamped(made)).Is(out var payment, out var refusal)
                ? (payment, [payment])
                : (refusal, []);
        });

    /// <summary>Changes a payment as it is under the lock, unless it has ended.</summary>
    public Task<Payment> ChangeAsync(string id, Func<Payment, Payment> change) =>
        DecideInGroupAsync<Payment>(
            [id],
            () => FindAsync(id),
            found =>
            {
                var before = found.StillStored();
                var changed = before.UnlessEnded(change);
                if (changed == before)
                    return (before, []);
                var after = Moved(before, changed);
                return (after, [after]);
            }
        );

    /// <summary>Changes several in one commit. One that has changed since it was looked at is left for the next look.</summary>
    public Task ChangeAsync(IReadOnlyList<(Payment Before, Payment After)> changes) =>
        ChangeAsync([
            .. changes
                .Where(change => change.After != change.Before)
                .Select(
                    (string, Func<Payment, Payment>) (change) =>
                        (change.Before.Id, current => ReferenceEquals(current, change.Before) ? change.After : current)
                ),
        ]);

    /// <summary>Changes several in one commit, each as it is under the lock, unless it has ended.</summary>
    public Task ChangeAsync(IReadOnlyList<(string Id, Func<Payment, Payment> Change)> changes) =>
        DecideInGroupAsync(changes.Select(change => change.Id), () =>
        {
            var changed =
                from change in changes
                let before = _underWay.ById.GetValueOrDefault(change.Id)
                where before is not null
                let after = change.Change(before)
                where after != before
                select Moved(before, after);
            return [.. changed];
        });

    /// <summary>Changes the account alone, as it is under the lock.</summary>
    public Task ChangeAccountAsync(Func<WalletAccount, WalletAccount> change) =>
        CommitLockedAsync(() => Task.FromResult<(bool, WalletAccount, Payment[])>((true, change(Account), [])));

    /// <summary>Takes back the ends of payments whose final blocks are lost, and raises the alarm.</summary>
    /// <param name="lost">The payments, as they had ended.</param>
    /// <param name="examined">The account's final block when the search began. Where it has another by now, nothing is done.</param>
    /// <param name="kept">The newest final block with one of its payments that the chain still has.</param>
    /// <param name="keptNonces">
    /// The nonce after its last payment that is kept. Those between that and the lost ones were used elsewhere, and may be free again.
    /// </param>
    /// <param name="alarm">What people are told.</param>
    /// <returns>False where nothing was done.</returns>
    public Task<bool> ReopenAsync(IReadOnlyList<Payment> lost, ChainBlock? examined, ChainBlock? kept, ulong keptNonces, string alarm) =>
        CommitLockedAsync<bool>(async () =>
        {
            if (Account.FinalBlock != examined)
                return (false, Account, []);
            foreach (var payment in lost)
            {
                if (await FindAsync(payment.Id) is not { } stored || !stored.HasEnded() || stored.Receipt != payment.Receipt)
                    return (false, Account, []);
            }

            var nonces = Math.Min(keptNonces, lost.Min(payment => payment.Nonce) ?? 0);
            var account = Account with { FinalBlock = kept, FinalNonces = nonces, Alarm = alarm };
            return (true, account, [.. lost.Select(payment => Moved(payment, payment.Reopened(time.GetUtcNow())))]);
        });

    // An unlisted move is stored like any other: it may record a signature or a block, which no refusal would undo.
    private Payment Moved(Payment before, Payment after, bool isRecovery = false)
    {
        if (!PaymentMoves.IsListed(before.Phase(), after.Phase(), isRecovery))
            LogUnlistedMove(logger, after.Id, after.Account, before.Phase(), after.Phase());
        return Stamped(after);
    }

    // What is in a block keeps its bytes: they are sent again if the chain loses that block.
    private Payment Stamped(Payment payment) =>
        (payment.State == PaymentState.Dropped ? payment.WithoutBytes() : payment) with
        {
            Changed = time.GetUtcNow().NotBefore(payment.Changed),
            Hindrance = payment.HasEnded() ? null : payment.Hindrance,
        };

    private Task<T> DecideAsync<T>(Func<Task<(T Answer, Payment[] Changed)>> decide) =>
        CommitLockedAsync<T>(async () =>
        {
            var (answer, changed) = await decide();
            return (answer, changed.Aggregate(Account, With), changed);
        });

    private WalletAccount With(WalletAccount account, Payment changed)
    {
        account = account with { Payments = Math.Max(account.Payments, changed.Number) };
        if (!changed.HasEnded() || changed.Receipt is not { } receipt)
            return account;
        if (changed.Nonce is not null && account.ChainRule is not { UsedElsewhere: true })
            account = account.Examining(NonceRuns.Of(changed));
        return account with
        {
            FinalNonces = Math.Max(account.FinalNonces, changed.Nonce + 1 ?? 0),
            FinalBlock = account.FinalBlock?.Number > receipt.BlockNumber ? account.FinalBlock : receipt.Block(),

            // Deposit addresses are too many to poll for each, and their chain's watcher notices a lost final block.
            WatchedUntil = account.Parent is null ? time.GetUtcNow() + WatchTime : null,
        };
    }

    private Task<T> CommitLockedAsync<T>(Func<Task<(T Answer, WalletAccount Account, Payment[] Changed)>> decide) =>
        _lock.TakeAsync(() => CommitDecidedAsync(decide));

    private async Task<T> CommitDecidedAsync<T>(Func<Task<(T Answer, WalletAccount Account, Payment[] Changed)>> decide)
    {
        for (var tried = 0; tried < Tries; tried++)
        {
            await LoadAsync();
            var (answer, next, changed) = await decide();
            if ((changed.Length == 0 && next == Account) || await CommitAsync(new(next, changed)))
                return answer;
        }

        throw new InconsistentStateException($"Another activation keeps changing the account '{Account.Name}'.");
    }

    private async Task<bool> CommitAsync(AccountChange change)
    {
        var changed = WithCarried([.. change.Payments]);
        var now = time.GetUtcNow();
        var told = await FindUntoldAsync(Account.Untold.Except(change.Account.Untold));
        var isUntold = changed.ToLookup(payment => payment.IsDroppedOrder() && !change.Noted.Contains(payment.Id));
        var next = WithUntold(change.Account, changed, isUntold[true]) with
        {
            EventVersion = Math.Max(Account.EventVersion + 1, now.ToUnixTimeMilliseconds()),
        };
        change = WithDraft(change with { Account = next, Payments = changed });
        var events = WalletEvents.Of(Account, change.Account, _underWay.ById, [.. isUntold[false], .. told], now);
        WalletAccount? stored = null;
        try
        {
            stored = await (_committing = store.CommitAsync(change with { Events = events }));
        }
        finally
        {
            // After a fault, too: perhaps the answer was lost, not the write.
            _isCurrent = stored is not null;
            _committing = null;
        }

        if (stored is null)
            return false;
        Account = stored;
        Replica.MarkSaved(change.Notes.Select(note => note.Place));
        foreach (var payment in changed)
        {
            TrackSignature(payment);
            _lookups.Forget(payment.Id);
            _underWay.Put(payment);
        }

        return true;
    }

    private async Task<bool> IsStoredAsync()
    {
        var known = Account.Version;
        var stored = await store.FindVersionAsync(Account.Name, CancellationToken.None);
        if (stored == known || stored == Account.Version)
            return true;
        if (_committing is not { } own)
            return false;

        // The database shows a commit before its answer has come.
        await Task.WhenAny(own);
        return own.IsCompletedSuccessfully && await own is { } written && written.Version == stored;
    }

    // The account first: where its payments are newer than it, the next commit fails.
    private async Task LoadAsync()
    {
        if (_isCurrent)
            return;
        var stored = (await store.FindAccountAsync(Account.Name, CancellationToken.None)).StillStored();
        var payments = await store.ListUnderWayAsync(Account.Name, CancellationToken.None);
        Account = stored;
        Replica = new LedgerReplica(stored.Ledger ?? new());
        Unnoted.Clear();
        _lookups.Clear();
        Generation++;
        _underWay = new PaymentsUnderWay(payments);
        _isCurrent = true;
    }

    [LoggerMessage(
        EventId = UnlistedMoveEventId,
        Level = LogLevel.Warning,
        Message = "Payment {Payment} of account {Account} makes an unlisted move from {From} to {To}; it goes on, but report this as a bug"
    )]
    private static partial void LogUnlistedMove(ILogger logger, string payment, string account, PaymentPhase from, PaymentPhase to);
}
