using VaultGrid.Grains.Approvals;
using VaultGrid.Model.Json;

namespace VaultGrid.Grains.Wallets;

/// <content>Payments that get their nonce only with their approvals.</content>
internal sealed partial class PaymentSigning
{
    // Each keeper counts from when it was asked, in whole seconds of its own clock.
    private static readonly TimeSpan DelayMargin = TimeSpan.FromSeconds(5);

    private INonceAccount Nonces => (INonceAccount)onChain;

    /// <summary>Withdraws the transfer of nothing that waits for a gap's nonce, where a payment is about to take that instead.</summary>
    public async Task MakeRoomAsync(string id, Func<Payment, bool> isWanted, CancellationToken cancellationToken)
    {
        if (
            ledger.Open.FirstOrDefault(payment => payment is { Order: null, State: PaymentState.AwaitsSignature }) is { } filler
            && isWanted(filler)
        )
            await WithdrawAsync(filler, $"payment {id} takes its nonce", cancellationToken);
    }

    // Somebody else has had it signed with another nonce, or its keepers can't rule that out.
    private static bool IsKeptOtherwise(Refused? refused, PaymentVersion version) =>
        refused?.ToRefusal().Code == RefusalCode.RequestConflict && RequestOf(version).Keepers is not null;

    // It takes no nonce that it could not use at once: later payments would wait behind it.
    private async Task<Outcome<Payment>> PlaceAsync(
        Payment payment,
        ImmutableArray<GivenApproval> approvals,
        TimeSpan delay,
        CancellationToken cancellationToken
    )
    {
        var version = payment.Versions[0];
        if (await WalletKeepers.MissingAsync(grains, RequestOf(version), cancellationToken) is [_, ..] missing)
        {
            return new Refusal(
                RefusalCode.GridUnavailable,
                $"it is approved, and waits for its keeper {string.Join(" and ", missing)}: "
                    + "bring that node back, or cancel the payment and order it under a new id"
            );
        }

        if (delay > TimeSpan.Zero && payment.DelayEnds is null)
        {
            if (!(await BeginDelayAsync(payment, approvals, delay, cancellationToken)).Is(out var begun, out var unbegun))
                return unbegun;
            payment = begun;
        }

        if (delay > TimeSpan.Zero && time.GetUtcNow() < payment.DelayEnds)
            return new Refusal(
                RefusalCode.PolicyWaiting,
                $"it is approved, and its permit has it wait until {UtcTime.Format(payment.DelayEnds.Value)}"
            );

        if (await screening.HindranceAsync(payment, requests.ApproversOf(approvals), cancellationToken) is { } unscreened)
            return unscreened;

        await ledger.Siblings.RefreshAsync();
        if (!(await Nonces.PlaceAsync(payment, cancellationToken)).Is(out var place, out var refusal))
            return refusal;
        if (await strangers.HoldAsync(payment) is { } held)
            return held;
        await MakeRoomAsync(payment.Id, _ => true, cancellationToken);
        var placed = await ledger.ChangeAsync(payment.Id, current =>
            current.GivesWay && ledger.WhyNoPlace() is null ? Placed(current, place()) : current
        );
        if (placed.GivesWay && !placed.HasEnded())
            return LedgerRefusals.Stale;
        if (!await ledger.Siblings.HaveNonceOfAsync(placed))
            return placed;

        await ledger.ChangeAsync(payment.Id, current => current.Displaced(placed.Versions[0], version));
        return new Refusal(RefusalCode.GridUnavailable, "another account of this address has just taken the same nonce");
    }

    // The keepers' delay runs from their first refusal. They are asked with a nonce that no chain reaches, so nothing can come of it.
    private async Task<Outcome<Payment>> BeginDelayAsync(
        Payment payment,
        ImmutableArray<GivenApproval> approvals,
        TimeSpan delay,
        CancellationToken cancellationToken
    )
    {
        var first = payment.Versions[0];
        var probe = PaymentTerms.Under(first, first with { Transaction = Nonces.OutOfReach(first) });
        var (grain, submission) = (requests.GrainOf(probe.RequestId!.Value), SubmissionOf(payment, probe));
        var refusal = (await grain.ExecuteApprovedAsync(new ExecuteRequest(submission, approvals), cancellationToken)).Refusal?.ToRefusal();
        await grain.WithdrawAsync(submission, "it only began a delay", cancellationToken);
        if (refusal is { Code: not RefusalCode.PolicyWaiting } && (refusal.Code.IsRetriable() || refusal.Code == RefusalCode.KeyFrozen))
            return refusal;

        var end = time.GetUtcNow() + (refusal?.Code == RefusalCode.PolicyWaiting ? delay + DelayMargin : TimeSpan.Zero);
        return await ledger.ChangeAsync(payment.Id, current => current with { DelayEnds = end });
    }

    private static Payment Placed(Payment payment, Draft draft)
    {
        var version = payment.Versions[0];
        if (!PublicBytes.Equal(draft.Transaction.Span, version.Transaction.Span))
            version = PaymentTerms.Under(version, version with { Transaction = draft.Transaction });
        return payment.Placed(draft.Nonce, version);
    }

    // As a batch's item: the approvals, and a rejection, are those of the request that people saw.
    private async Task<Payment> SignRenumberedAsync(Payment payment, CancellationToken cancellationToken)
    {
        var record = await requests.FindAsync(payment.RenumberedFrom()!.Value, cancellationToken);
        if (record.Report?.IsRejected() is true)
            await EndUnderAsync(payment, record.Report, cancellationToken);
        else
            await SignUnderAsync(payment, record.Approvals, cancellationToken);
        return await CloseApprovedAsync(await ledger.GetAsync(payment.Id), cancellationToken);
    }

    // Executed now, that request ends as its payment has.
    private async Task<Payment> CloseApprovedAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment.RenumberedFrom() is { } approved && !payment.NeedsRequest())
            await requests.GrainOf(approved).ExecuteAsync(cancellationToken);
        return payment;
    }
}
