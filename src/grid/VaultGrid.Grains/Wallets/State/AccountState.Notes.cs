using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <content>What is committed for the ledger's sake: its draft, drops whose events wait for it, and payments that come back.</content>
internal sealed partial class AccountState
{
    public LedgerReplica Replica { get; private set; } = new(account.Ledger ?? new());

    /// <summary>The hashes of first transactions that were signed since the row was loaded, and that no firm note has yet.</summary>
    public HashSet<string> Unnoted { get; } = [];

    /// <summary>Counts how often the account was found to be otherwise than this activation thought.</summary>
    public long Generation { get; private set; }

    public PayoutEntries Notes => field ??= new(store);

    /// <summary>True while a draft belongs to the row, as far as the last commit or reading has shown.</summary>
    public bool Has(LedgerReplica draft) => _isCurrent && Replica == draft;

    /// <summary>
    /// Why no nonce or coin may be handed out now. Asked under the lock: the row may have been loaded anew since the command began, from
    /// a database that has forgotten who holds them.
    /// </summary>
    public Refusal? WhyNoPlace() => Replica.IsCaughtUp ? null : LedgerRefusals.Stale;

    public bool IsUnderWay(Payment payment) => _underWay.ById.ContainsKey(payment.Id);

    /// <summary>Commits a draft by itself. False where it is no longer the row's.</summary>
    public Task<bool> SaveAsync(LedgerReplica draft) => _lock.TakeAsync(async () => Has(draft) && await CommitAsync(new(Account, [])));

    public async ValueTask<Payment?> FindInAnyCaseAsync(string id) =>
        _underWay.ById.GetValueOrDefault(id) ?? await store.FindPaymentInAnyCaseAsync(Account.Name, id, CancellationToken.None);

    /// <summary>A payment, and the payouts whose transaction it carries.</summary>
    public IEnumerable<Payment> WithPayouts(Payment payment) =>
        payment.Batch?.Carrier is null ? [payment] : _underWay.ById.Values.Where(payout => payout.Batch == payment.Batch);

    /// <summary>The payments of these drops, without those whose ids were ordered again.</summary>
    public async Task<List<Payment>> FindUntoldAsync(IEnumerable<UntoldDrop> drops)
    {
        var found = new List<Payment>();
        foreach (var drop in drops)
        {
            if (await FindAsync(drop.Id) is { State: PaymentState.Dropped } payment && payment.Number == drop.Number)
                found.Add(payment);
        }

        return found;
    }

    /// <summary>Stores the events of dropped payments.</summary>
    public Task TellAsync(IEnumerable<Payment> noted)
    {
        var drops = noted.Select(DropOf).ToHashSet();
        return ChangeAccountAsync(account => account with { Untold = account.Untold.RemoveAll(drops.Contains) });
    }

    /// <summary>Makes payments what firm notes say, in one commit.</summary>
    public Task<PaymentReplay> TakeBackAsync(IReadOnlyList<Payment> notes, IChainAccount onChain) =>
        _lock.TakeAsync(async () =>
        {
            await LoadAsync();
            Unnoted.ExceptWith(notes.SelectMany(noted => noted.Versions, (_, version) => version.Hash).OfType<string>());
            Replica.MarkSignaturesLogged(notes.Select(one => _underWay.ById.GetValueOrDefault(one.Id)).OfType<Payment>());
            var refill = new PaymentReplay(store, this, onChain);
            await refill.ApplyAsync(notes);
            return await CommitRefillAsync(refill);
        });

    /// <summary>The same for noted ends.</summary>
    public Task<PaymentReplay> TakeEndsAsync(IReadOnlyList<Payment> ends, IChainAccount onChain) =>
        _lock.TakeAsync(async () =>
        {
            await LoadAsync();
            var refill = new PaymentReplay(store, this, onChain);
            await refill.ApplySettlementsAsync(ends);
            return await CommitRefillAsync(refill);
        });

    /// <summary>The next ends to be noted. Under the lock, since the draft names them before their commit.</summary>
    public Task<DueSettlements> ReadEndsAsync() =>
        _lock.TakeAsync(async () =>
        {
            var numbers = Replica.State.NextSettlements().ToImmutableArray();
            var payments = new List<Payment>();
            foreach (var run in numbers)
                payments.AddRange((await ListAsync((long)run.Last + 1, (int)(run.Last - run.First + 1))).Reverse());
            var notes = payments
                .Select(payment => payment.WithoutBytes())
                .Chunk(LedgerBacklog.SettlementsPerEntry)
                .Select(some => new EndsNote { Account = Account.Name, Payments = [.. some] });
            return new DueSettlements([.. notes], numbers, Replica.State.Corrections);
        });

    /// <summary>Stores a forgotten batch once all its payouts are back. With fewer, a repeated order would seem to be complete.</summary>
    public Task TakeBackAsync(PayoutBatch batch) =>
        _lock.TakeAsync(async () =>
            (await FindBatchAsync(batch.Id))?.RequestId != batch.RequestId
            && (await ListAsync(batch.First + batch.Count, batch.Count)).Count(one => one.Batch?.Request == batch.RequestId) == batch.Count
            && await CommitAsync(new(Account, []) { Batch = batch })
        );

    private static UntoldDrop DropOf(Payment payment) => new(payment.Id, payment.Number);

    // Of an id that is ordered again before its drop was told, only the new order is.
    private static WalletAccount WithUntold(WalletAccount account, Payment[] changed, IEnumerable<Payment> dropped)
    {
        var ids = changed.Select(payment => payment.Id).ToHashSet();
        return account with { Untold = account.Untold.RemoveAll(drop => ids.Contains(drop.Id)).AddRange(dropped.Select(DropOf)) };
    }

    private async Task<PaymentReplay> CommitRefillAsync(PaymentReplay refill)
    {
        if (refill.Changed.Count == 0)
            return refill;

        // One that ended in a block keeps its time, by which statements list it.
        List<Payment> changed = [.. refill.Changed.Select(payment => payment.Receipt is null ? Stamped(payment) : payment)];
        var next = changed.Aggregate(Account, With);
        if (changed.Where(payment => !payment.LostEnds.IsEmpty && !payment.HasEnded()).Min(payment => payment.Nonce) is { } reopened)
            next = next with { FinalNonces = Math.Min(next.FinalNonces, reopened) };
        var isStored = await CommitAsync(new(next, changed) { Noted = refill.Noted });
        Generation++;
        return isStored ? refill : throw new InconsistentStateException($"The account '{Account.Name}' has changed under its refill.");
    }

    private AccountChange WithDraft(AccountChange change)
    {
        if (Account.Parent is not null)
            return change;
        Replica.TrackPayments(change.Payments, change.Noted, _underWay.ById);
        var hasMoved = change.Account.Key != Account.Key;
        if (hasMoved)
            Replica.BeginKeyMove();
        return change with
        {
            Account = change.Account with { Ledger = Replica.State },
            Notes = [.. Replica.Unsaved.Values.Select(note => new StoredNote(Account.Name, note.Place, note.Bytes))],
            Place = hasMoved ? change.Account.Place() : null,
        };
    }

    private void TrackSignature(Payment next)
    {
        if (next.Versions[0].Hash is not { } hash)
            return;
        if (next.State != PaymentState.AwaitsNode)
            Unnoted.Remove(hash);
        else if (_underWay.ById.GetValueOrDefault(next.Id) is { State: PaymentState.AwaitsSignature })
            Unnoted.Add(hash);
    }
}
