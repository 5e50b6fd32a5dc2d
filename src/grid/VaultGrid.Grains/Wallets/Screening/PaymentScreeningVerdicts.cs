using VaultGrid.Grains.Screenings;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Acts on screeners' verdicts: drops refused payments, and assigns the deferred nonces of cleared payments that their callers sign.
/// </summary>
internal sealed class PaymentScreeningVerdicts(
    AccountState state,
    AccountPolicyReader accountTerms,
    PaymentScreening screening,
    PaymentChecks checks,
    NonceAllocator nonces,
    NonceGapPreapprovals gapOffers,
    PaymentDropper dropper,
    LedgerBarrier barrier,
    TimeProvider time
)
{
    private bool _hasNewVerdicts;

    /// <summary>True if a screening verdict has arrived since the last call.</summary>
    public bool ConsumeNewVerdictsFlag()
    {
        var hasNewVerdicts = _hasNewVerdicts;
        _hasNewVerdicts = false;
        return hasNewVerdicts;
    }

    public Task ApplyToWaitingAsync(CancellationToken cancellationToken) =>
        ApplyAsync([.. state.Open.Where(payment => payment.Screening?.Holds() is true)], cancellationToken);

    public async Task<Payment> ApplyAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (!ScreenedPayments.NeedsVerdictToSign(payment))
            return payment;
        await ApplyAsync([payment], cancellationToken);
        return await state.GetAsync(payment.Id);
    }

    /// <summary>Requests or reads the screening verdicts on these payments, and drops the payments that were refused.</summary>
    public async Task ApplyAsync(List<Payment> payments, CancellationToken cancellationToken)
    {
        var hasReadVerdicts = await screening.ReadAsync(payments, cancellationToken);
        _hasNewVerdicts |= hasReadVerdicts;
        foreach (var id in payments.Where(ScreenedPayments.NeedsVerdictToSign).Select(payment => payment.Id))
        {
            var payment = await state.FindAsync(id);
            if (payment is { Screening.State: ScreeningState.Refused } && ScreenedPayments.NeedsVerdictToSign(payment))
                await DropRefusedAsync(payment, cancellationToken);
        }
    }

    /// <summary>
    /// Assigns the nonce of a payment that a human reviewer has just cleared. The final verdict must name the nonce, and the reviewer
    /// will be gone when the caller returns.
    /// </summary>
    public async Task<Payment> AssignNonceIfReviewedAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment.Screening is not { State: ScreeningState.Cleared, Verdicts: [.., { IsReview: true }] })
            return payment;
        var outcome = await AssignNonceIfClearedAsync(payment, fillsGaps: false, cancellationToken);
        if (outcome.Refusal.IsStale())
        {
            // No poll repeats this nonce assignment, so it is retried here once the account has caught up with its ledger.
            if (await barrier.CatchUpAsync() is null)
                outcome = await AssignNonceIfClearedAsync(await state.GetAsync(payment.Id), fillsGaps: false, cancellationToken);
        }

        return outcome.Is(out var assigned, out _) ? assigned : await state.GetAsync(payment.Id);
    }

    /// <summary>
    /// Assigns the deferred nonce of a cleared payment. Called only while its caller or a reviewer is there to sign, because later
    /// payments queue behind that nonce.
    /// </summary>
    public async Task<Outcome<Payment>> AssignNonceIfClearedAsync(Payment payment, bool fillsGaps, CancellationToken cancellationToken)
    {
        if (!payment.AwaitsNonceAfterScreening())
            return payment;
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out _))
            return payment;

        // A new policy may require another screener, or none.
        var required = screening.Begin(payment with { Screening = null }).Screening;
        if (required is not null && IsOutdated(payment.Screening!, required))
        {
            var resubmitted = await state.ChangeAsync(payment.Id, current =>
                current.AwaitsNonceAfterScreening() ? screening.WithNewCase(current, required.Screeners, terms) : current
            );
            return await ApplyAsync(resubmitted, cancellationToken);
        }

        if (required is not null && payment.Phase() is PaymentPhase.Inquiring)
            return payment;
        return await AdmitAndAssignNonceAsync(payment, fillsGaps, terms, cancellationToken);
    }

    private bool IsOutdated(Screening stored, Screening required) =>
        required.Id != stored.Id
        || !required.Screeners.SequenceEqual(stored.Screeners)
        || !(stored.Holds() || stored.IsFresh(time.GetUtcNow()));

    private async Task<Outcome<Payment>> AdmitAndAssignNonceAsync(
        Payment payment,
        bool fillsGaps,
        PaymentTerms terms,
        CancellationToken cancellationToken
    )
    {
        if (await checks.BeforeOwnCallAsync(payment, cancellationToken) is { } unsignable)
            return unsignable.Code == RefusalCode.PolicyRules ? await FreeAsync(payment, unsignable, cancellationToken) : unsignable;
        var assigned = await AssignNonceAsync(payment, fillsGaps, terms, cancellationToken);
        if (assigned.Refusal is not null)
            checks.AfterAttempt(payment);
        return assigned;
    }

    private async Task<Outcome<Payment>> AssignNonceAsync(
        Payment payment,
        bool fillsGaps,
        PaymentTerms terms,
        CancellationToken cancellationToken
    )
    {
        var prepared = await nonces.PrepareDeferredNonceAsync(payment, payment.Versions[0], cancellationToken);
        if (!prepared.Is(out var draftWithNonce, out var refusal))
            return refusal;
        if (!(await gapOffers.EstimateFillerFeeAsync(fillsGaps, terms, cancellationToken)).Is(out var fillerFee, out refusal))
            return refusal;
        var assignment = await nonces.AssignAfterScreeningAsync(payment, WithNonce, cancellationToken);
        if (!assignment.Is(out var assigned, out refusal))
            return refusal;
        return await ApplyAsync(assigned, cancellationToken);

        // Assigning the nonce changed the transaction, so it goes through compliance screening again.
        Payment WithNonce(Payment current)
        {
            var draft = draftWithNonce();
            var next = current.WithNonceAfterScreening(draft.Nonce, draft.Transaction);
            return screening.Begin(NonceGapPreapprovals.AttachToPayment(next, gapOffers.ChooseFillableNonces([next], fillerFee, terms)));
        }
    }

    // What the rules refuse keeps no id. The payment's last sentence has no figures, since it is shown to callers who may not see totals.
    private async Task<Refusal> FreeAsync(Payment payment, Refusal refusal, CancellationToken cancellationToken)
    {
        if (!(await dropper.CheckBeforeDropAsync(payment, cancellationToken)).Is(out var current, out var undroppable))
            return undroppable;
        if (current.AwaitsNonceAfterScreening())
            await dropper.DropPendingAsync(current, refusal.Reason?.RedactedDetail ?? refusal.Detail, freesId: true, cancellationToken);
        return refusal;
    }

    private async Task DropRefusedAsync(Payment refused, CancellationToken cancellationToken)
    {
        // Check the chain before dropping a payment that screening refused: its caller may have signed and sent it under an earlier
        // verdict.
        var lastCheck = await dropper.CheckBeforeDropAsync(refused, cancellationToken);
        if (!lastCheck.Is(out var current, out _) || !ScreenedPayments.NeedsVerdictToSign(current))
            return;

        // One transaction pays a whole Bitcoin batch. If the verdict names the payee at fault, the other payouts may be ordered again.
        var sparesOthers =
            refused.Batch?.Carrier is not null && state.PaymentsSharingTransaction(refused).Any(one => one.IsBlamedBy(refused.Screening));
        await dropper.DropPendingAsync(refused, refused.Screening!.Hindrance()!.Detail, freesId: sparesOthers, cancellationToken);
    }
}
