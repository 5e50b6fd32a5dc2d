namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Allocates free nonces, and Bitcoin coins. Unless a signed or recovered transaction brings one, a payment gets its nonce:
/// <list type="number">
/// <item>Usually when it is ordered: <see cref="AssignAtOrderAsync"/>, or <see cref="BuildIfCaughtUp"/> for batches and fillers.</item>
/// <item>
/// If <see cref="PaymentBuilder.MayDeferNonce"/> and fixed signing nodes were found for it, once it is approved and passes all checks:
/// <see cref="AssignAfterApprovalAsync"/>.
/// </item>
/// <item>
/// If its caller signs and it waits for a screener without a nonce, once a reviewer has cleared it, or its caller repeats the cleared
/// order: <see cref="AssignAfterScreeningAsync"/>.
/// </item>
/// </list>
/// The nonce is the first free one, unless the order names another. It is chosen under the account's lock, and stored before any signing.
/// </summary>
internal sealed class NonceAllocator(IChainAccount onChain, AccountState state, PaymentChecks checks, PaymentDropper dropper)
{
    private const string TakenByOtherAccount = "another account of this address has just taken the same nonce";

    /// <summary>Serialises the drafting of batches and Bitcoin payments, since each depends on what earlier drafts reserved.</summary>
    public GrainLock DraftLock { get; } = new();

    /// <summary>How often a payment has taken the nonce of an unsigned gap filler.</summary>
    public long DisplacedFillers { get; private set; }

    // Read under the lock: since the command began, the account may have been reloaded from a database that lost assigned nonces.
    private bool IsCaughtUp => state.Replica.IsCaughtUp;

    /// <summary>True for an unsigned gap filler, whose nonce the next payment takes.</summary>
    public static bool MakesWay(Payment payment) => payment is { Order: null, State: PaymentState.AwaitsSignature };

    /// <summary>
    /// Refuses an order because too many payments are unfinished. Retriable if payments restored from the ledger have pushed the count over
    /// the limit, which lasts only until the next poll.
    /// </summary>
    public Refusal TooManyPaymentsRefusal(string why) =>
        new(state.Open.Count > WalletLimits.Open ? RefusalCode.GridUnavailable : RefusalCode.WalletLimit, why)
        {
            Reason = ReasonKind.TooManyPayments,
        };

    /// <summary>Builds payments with free nonces or coins, unless the database may be behind the ledger. Call it under the lock.</summary>
    public Outcome<T> BuildIfCaughtUp<T>(Func<Outcome<T>> build)
        where T : notnull => IsCaughtUp ? build() : LedgerRefusals.Stale;

    /// <summary>Stores an order's new payment with its nonce or coins. A payment whose nonce is deferred is stored without one.</summary>
    public async Task<Outcome<Payment>> AssignAtOrderAsync(
        OrderPayment order,
        Func<Outcome<Payment>> build,
        CancellationToken cancellationToken
    )
    {
        if (FindUnsignedGapFiller() is { } filler && TakesNonceOf(filler))
            await DropGapFillerAsync(filler, order.Id, cancellationToken);

        Payment? built = null;
        var added = await state.AddAsync(order.Id, () => BuildIfCaughtUp(BuildWithinLimit));
        if (!added.Is(out var stored, out _) || !ReferenceEquals(stored, built))
            return added;
        return await DropIfOtherAccountHasNonceAsync(stored, cancellationToken);

        bool TakesNonceOf(Payment other) =>
            order.Nonce is { } wanted ? other.Nonce == (ulong)wanted : build().Is(out var trial, out _) && !trial.GivesWay;

        Outcome<Payment> BuildWithinLimit() =>
            state.Room > 0 ? build().Then<Payment>(payment => built = payment) : TooManyPaymentsRefusal();
    }

    /// <summary>Assigns the deferred nonce of an approved payment that has passed all checks, and so can be signed at once.</summary>
    public async Task<Outcome<Payment>> AssignAfterApprovalAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        var payment = candidate.Payment;
        var prepared = await PrepareDeferredNonceAsync(payment, candidate.Priced, cancellationToken);
        if (!prepared.Is(out var draftWithNonce, out var refusal))
            return refusal;

        var stored = await StoreDeferredNonceAsync(payment, Assign, cancellationToken);
        if (!stored.Is(out var assigned, out refusal))
            return refusal;
        if (assigned.GivesWay && !assigned.HasEnded())
            return LedgerRefusals.Stale;

        if (!await state.Siblings.IsNonceTakenAsync(assigned))
            return assigned;
        await state.ChangeAsync(payment.Id, current => current.Displaced(assigned.Versions[0], candidate.Version));
        return NonceConflictRefusal(TakenByOtherAccount);

        Payment Assign(Payment current) => current.GivesWay ? WithNonce(current, draftWithNonce()) : current;
    }

    /// <summary>Assigns the deferred nonce of a payment that a screener has cleared, and that its caller is about to sign.</summary>
    public async Task<Outcome<Payment>> AssignAfterScreeningAsync(
        Payment payment,
        Func<Payment, Payment> withNonce,
        CancellationToken cancellationToken
    )
    {
        var stored = await StoreDeferredNonceAsync(
            payment,
            current => current.AwaitsNonceAfterScreening() ? withNonce(current) : current,
            cancellationToken
        );
        if (!stored.Is(out var assigned, out var refusal))
            return refusal;
        if (assigned.AwaitsNonceAfterScreening())
            return LedgerRefusals.Stale;
        return await DropIfOtherAccountHasNonceAsync(assigned, cancellationToken);
    }

    /// <summary>
    /// Queries the chain for a payment that has no nonce yet. The returned function gives its transaction the first nonce then free.
    /// </summary>
    public async Task<Outcome<Func<Draft>>> PrepareDeferredNonceAsync(
        Payment payment,
        PaymentVersion version,
        CancellationToken cancellationToken
    )
    {
        await state.Siblings.RefreshAsync();
        return await ((INonceAccount)onChain).PrepareNonceAsync(payment, version, cancellationToken);
    }

    /// <summary>Drops a new batch's payouts if another account of the same address has taken one of their nonces meanwhile.</summary>
    public async Task<Refusal?> DropIfOtherAccountHasNonceAsync(
        IReadOnlyList<Payment> payouts,
        string caller,
        CancellationToken cancellationToken
    )
    {
        if (!state.Siblings.Exist || payouts[0].Nonce is null)
            return null;
        await state.Siblings.RefreshAsync();
        var taken = state.Siblings.PaymentsReservingFunds(caller).Select(other => other.Nonce).ToHashSet();
        if (!payouts.Any(payout => taken.Contains(payout.Nonce)))
            return null;

        const string Why = "another account of this address has just taken one of the batch's nonces; the order may be repeated";
        foreach (var payout in payouts)
            await dropper.DropPendingAsync(payout, Why, freesId: true, cancellationToken);
        return NonceConflictRefusal(Why);
    }

    private static Refusal NonceConflictRefusal(string why) => new(RefusalCode.GridUnavailable, why) { Reason = ReasonKind.Contention };

    // A transaction whose nonce or fee differs from the approved draft's is signed as a replacement, under the same approvals.
    private static Payment WithNonce(Payment payment, Draft draft)
    {
        var version = payment.Versions[0];
        if (!PublicBytes.Equal(draft.Transaction.Span, version.Transaction.Span))
            version = PaymentTerms.Under(version, version with { Transaction = draft.Transaction, MaxFee = draft.MaxFee });
        return payment.WithAssignedNonce(draft.Nonce, version);
    }

    private async Task<Outcome<Payment>> StoreDeferredNonceAsync(
        Payment payment,
        Func<Payment, Payment> assign,
        CancellationToken cancellationToken
    )
    {
        if (await checks.BeforeDeferredNonceAsync(payment) is { } refusal)
            return refusal;
        if (FindUnsignedGapFiller() is { } filler)
            await DropGapFillerAsync(filler, payment.Id, cancellationToken);
        return await state.ChangeAsync(payment.Id, current => IsCaughtUp ? assign(current) : current);
    }

    private async Task<Outcome<Payment>> DropIfOtherAccountHasNonceAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (!await state.Siblings.IsNonceTakenAsync(payment))
            return payment;
        const string Why = $"{TakenByOtherAccount}; the order may be repeated";
        payment = await dropper.DropPendingAsync(payment, Why, freesId: true, cancellationToken);
        return payment.FreesId ? NonceConflictRefusal(Why) : payment;
    }

    private Payment? FindUnsignedGapFiller() => state.Open.FirstOrDefault(MakesWay);

    // A real payment closes a nonce gap as well as a zero-value filler does, and saves the filler's fee.
    private Task<Payment> DropGapFillerAsync(Payment filler, string successor, CancellationToken cancellationToken)
    {
        DisplacedFillers++;
        return dropper.DropPendingAsync(filler, $"payment {successor} takes its nonce", cancellationToken);
    }

    private Refusal TooManyPaymentsRefusal() =>
        TooManyPaymentsRefusal(
            state.Open.Count < WalletLimits.Open
                ? $"the account has {WalletLimits.UnderWay} payments under way; order this one when some are final"
                : $"the account has {WalletLimits.Open} payments that are in no block; order this one when some are"
        );
}
