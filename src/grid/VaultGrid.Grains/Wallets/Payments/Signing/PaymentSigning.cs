using System.Diagnostics;
using VaultGrid.Grains.Approvals;
using static VaultGrid.Grains.Wallets.PaymentPhase;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Gets an account's transactions signed. Each step starts from the stored payment and request, so any may be repeated after a crash.
/// </summary>
internal sealed class PaymentSigning(
    WalletSigningRequests requests,
    AccountState state,
    PaymentChecks checks,
    NonceAllocator nonces,
    SigningResults results,
    PaymentDropper dropper,
    RequestLocks locks,
    TimeProvider time
)
{
    private readonly SigningSchedule _schedule = new();

    // Payments without a nonce are checked and signed in turn. Otherwise two could take nonces where the funds cover one.
    private readonly GrainLock _deferredNonces = new();

    /// <summary>Chooses the payments whose signing requests this poll reads, oldest first.</summary>
    public List<Payment> TakeDuePayments() => _schedule.TakeDuePayments(state.UnderWay, time.GetUtcNow());

    /// <summary>Advances a payment's unsigned transaction: files its request, signs it once approved, or drops it once expired.</summary>
    /// <param name="payment">The payment.</param>
    /// <param name="skipsBackoff">True after an event that may cure the last refusal, such as a new approval.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Payment> AdvanceAsync(Payment payment, bool skipsBackoff, CancellationToken cancellationToken)
    {
        if (payment.Pending() is not { } version || payment.IsCarried())
            return payment;
        var now = time.GetUtcNow();
        return payment.Phase() switch
        {
            Included => await dropper.DropPendingAsync(payment, "it is in a block already", cancellationToken),

            // A payment that may have been paid never expires.
            SpentBeforeCaller or SpentBeforeRequest => payment,
            not Unknown when now > version.Expires => await dropper.ExpireAsync(payment, version, cancellationToken),
            Inquiring or AwaitsRepetition or CallerAwaitsScreening or AwaitsCaller or AwaitsBatch => payment,
            GivesWay or AwaitsApprovals => await WithOpenRequestAsync(OnceApprovedAsync),
            Renumbered => await WithOpenRequestAsync(_ => SignWithChangedNonceAsync(payment, cancellationToken)),
            FillsGap => await WithOpenRequestAsync(CoveredAsync),
            AwaitsReplacement or Unknown when version.RequestId is null => payment,
            AwaitsReplacement or Unknown => await WithOpenRequestAsync(version.ApprovedIn is null ? OnceApprovedAsync : CoveredAsync),
            var phase => throw new UnreachableException($"No transaction waits for its signature in the phase {phase}."),
        };

        Task<Payment> OnceApprovedAsync(RequestRecord record) => SignOnceApprovedAsync(payment, version, record, cancellationToken);

        Task<Payment> CoveredAsync(RequestRecord _) => SignUnderEarlierApprovalsAsync(payment, version, cancellationToken);

        async Task<Payment> WithOpenRequestAsync(Func<RequestRecord, Task<Payment>> sign)
        {
            var id = version.RequestId!.Value;
            using var held = await locks.TakeAsync(id, cancellationToken);
            _schedule.ResumeRequest(id);
            var record = await requests.FindAsync(id, cancellationToken);
            if (record.Report is { State: not RequestState.Open } closed)
                return await results.RecordClosedRequestAsync(payment, version, closed);
            if (!skipsBackoff && SigningSchedule.IsBackingOff(record.Report, now))
                return Postpone(payment, id);
            return await sign(record);
        }
    }

    /// <summary>
    /// Signs a payout under its batch's approvals. Each payout has its own request id, so a cancelled one stays unsigned.
    /// </summary>
    /// <returns>False after a transient failure, which is worth a retry soon.</returns>
    public async Task<bool> SignPayoutAsync(Payment payout, ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken)
    {
        if (await checks.BeforePayoutAsync(payout, approvals, cancellationToken) is { } notYet)
        {
            await results.RecordWaitReasonAsync(payout, payout.Versions[0], notYet);
            return false;
        }

        using var held = await locks.TakeAsync(payout.Versions[0].RequestId!.Value, cancellationToken);
        return await SignWithApprovalsAsync(payout, approvals, cancellationToken);
    }

    /// <summary>Drops a payout of a rejected batch, unless the payout was signed before the rejection.</summary>
    public async Task RejectPayoutAsync(Payment payout, RequestReport rejected, CancellationToken cancellationToken)
    {
        using var held = await locks.TakeAsync(payout.Versions[0].RequestId!.Value, cancellationToken);
        await dropper.DropRejectedAsync(payout, rejected, cancellationToken);
    }

    private async Task<Payment> SignOnceApprovedAsync(
        Payment payment,
        PaymentVersion version,
        RequestRecord record,
        CancellationToken cancellationToken
    )
    {
        var id = version.RequestId!.Value;
        if (record.Report is null)
            return await SubmitForApprovalAsync(payment, version, cancellationToken);
        if (record is { Approvals.IsEmpty: true, HasLapsed: false })
            return Postpone(payment, id);

        var candidate = new SigningCandidate(payment, version, record.Approvals);
        if (candidate.NeedsNonce)
            return await _deferredNonces.TakeAsync(() => CheckAndSignAsync(candidate, cancellationToken));
        return await CheckAndSignAsync(candidate, cancellationToken);
    }

    private async Task<Payment> CheckAndSignAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        var (payment, version) = (candidate.Payment, candidate.Version);
        if (await checks.BeforeSigningAsync(candidate, cancellationToken) is { } notReady)
            return await PostponeWithReasonAsync(payment, version, notReady);

        if (candidate.NeedsNonce)
        {
            var assignment = await nonces.AssignAfterApprovalAsync(candidate, cancellationToken);
            if (!assignment.Is(out var assigned, out var refusal))
                return await PostponeWithReasonAsync(payment, version, refusal);

            // The nonce or fee differs from the approved draft's, so signing starts over with the changed transaction's own request.
            if (!assigned.Awaits(version))
                return await AdvanceAsync(assigned, skipsBackoff: true, cancellationToken);
        }

        var answer = await requests.ExecuteAsync(version.RequestId!.Value, cancellationToken);
        if (answer.Value is { } done)
            return await results.RecordClosedRequestAsync(payment, version, done);
        return await results.RecordFailedAttemptAsync(payment, version, answer.Refusal!);
    }

    private async Task<Payment> SubmitForApprovalAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken)
    {
        var id = version.RequestId!.Value;
        var filed = await requests.SubmitAsync(id, version.ToSubmitCommand(payment.Caller), cancellationToken);
        if (filed.Refusal is { } refused)
            return await results.RecordWaitReasonAsync(payment, version, refused.ToRefusal());
        return Postpone(payment, id);
    }

    // Signs a fee replacement or a gap filler, which the approvals of another request cover.
    private async Task<Payment> SignUnderEarlierApprovalsAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken)
    {
        var covering = await requests.FindWithValidApprovalsAsync(version.ApprovedIn!.Value, cancellationToken);
        var answer = await requests.ExecuteWithApprovalsAsync(payment, version, covering.Approvals, cancellationToken);
        if (answer.ToOutcome().Is(out var done, out var refusal))
            return await results.RecordClosedRequestAsync(payment, version, done);
        if (RequestDecisions.IsTemporary(refusal))
            return await results.RecordWaitReasonAsync(payment, version, refusal);
        return await dropper.DropPendingAsync(payment, refusal.Detail, cancellationToken);
    }

    // A payment that got another nonce than approvers saw takes its approvals, or its rejection, from the original request.
    private async Task<Payment> SignWithChangedNonceAsync(Payment payment, CancellationToken cancellationToken)
    {
        var original = await requests.FindAsync(payment.RenumberedFrom()!.Value, cancellationToken);
        if (original.Report?.IsRejected() is true)
            await dropper.DropRejectedAsync(payment, original.Report, cancellationToken);
        else
            await SignWithApprovalsAsync(payment, original.Approvals, cancellationToken);
        payment = await state.GetAsync(payment.Id);
        await results.CloseOriginalRequestAsync(payment, cancellationToken);
        return payment;
    }

    private async Task<bool> SignWithApprovalsAsync(
        Payment payment,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        var version = payment.Versions[0];
        var answer = await requests.ExecuteWithApprovalsAsync(payment, version, approvals, cancellationToken);
        var report = answer.Value ?? (await requests.FindStoredAsync(version.RequestId!.Value, cancellationToken)).Report;
        if (report is { State: not RequestState.Open })
        {
            await results.RecordClosedRequestAsync(payment, version, report);
            return true;
        }

        await results.RecordFailedAttemptAsync(payment, version, answer.Refusal!);
        return !answer.Refusal!.ToRefusal().Code.IsRetriable();
    }

    private async Task<Payment> PostponeWithReasonAsync(Payment payment, PaymentVersion version, Refusal why)
    {
        checks.AfterAttempt(payment);
        var waiting = await results.RecordWaitReasonAsync(payment, version, why);
        _schedule.PostponeRequest(version.RequestId!.Value, why, time.GetUtcNow());
        return waiting;
    }

    private Payment Postpone(Payment payment, RequestId request)
    {
        _schedule.PostponeRequest(request);
        return payment;
    }
}
