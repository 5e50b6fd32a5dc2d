using VaultGrid.Grains.Screenings;

namespace VaultGrid.Grains.Wallets;

/// <content>What verdicts do to the account's payments.</content>
internal sealed partial class AccountDesk
{
    // A batch is gone through once in a poll, however many of its payouts were cleared meanwhile.
    private bool _hasVerdicts;

    private async Task<Payment> ScreenAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (!PaymentScreening.IsOpen(payment))
            return payment;
        await ScreenAsync([payment], cancellationToken);
        return await _ledger.GetAsync(payment.Id);
    }

    private async Task ScreenAsync(List<Payment> payments, CancellationToken cancellationToken)
    {
        _hasVerdicts |= await _screening.ReadAsync(payments, cancellationToken);
        foreach (var id in payments.Where(PaymentScreening.IsOpen).Select(payment => payment.Id))
        {
            if (await _ledger.FindAsync(id) is not { Screening.State: ScreeningState.Refused } refused || !PaymentScreening.IsOpen(refused))
                continue;

            // Its caller may have had it signed under an earlier verdict.
            if (!(await _signing.LookLastAsync(refused, cancellationToken)).Is(out var seen, out _) || !PaymentScreening.IsOpen(seen))
                continue;

            // One transaction pays a whole Bitcoin batch. Where the reason says who is at fault, the others may be ordered again.
            var sparesOthers =
                refused.Batch?.Carrier is not null && _ledger.WithPayouts(refused).Any(one => one.IsBlamedBy(refused.Screening));
            await _signing.WithdrawAsync(refused, refused.Screening.Hindrance()!.Detail, freesId: sparesOthers, cancellationToken);
        }
    }

    private async Task FollowScreeningAsync(bool isRound, CancellationToken cancellationToken)
    {
        if (isRound)
            await ScreenAsync([.. _ledger.Open.Where(payment => payment.Screening?.Holds() is true)], cancellationToken);
        if (_hasVerdicts)
            _batches.Reconsider();
        _hasVerdicts = false;
    }

    // A verdict names the nonce, and a reviewer won't be here when the caller comes back. So the payment takes its nonce now.
    private async Task<Payment> PlaceReviewedAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment.Screening is not { State: ScreeningState.Cleared, Verdicts: [.., { IsReview: true }] })
            return payment;
        var outcome = await PlaceClearedAsync(payment, fillsGaps: false, cancellationToken);

        // No poll would try again.
        if (outcome.Refusal.IsStale() && await HoldAsync() is null)
            outcome = await PlaceClearedAsync(await _ledger.GetAsync(payment.Id), fillsGaps: false, cancellationToken);
        return outcome.Is(out var placed, out _) ? placed : await _ledger.GetAsync(payment.Id);
    }

    // Only while its caller or a reviewer is here to sign: later payments wait for it from now on.
    private async Task<Outcome<Payment>> PlaceClearedAsync(Payment payment, bool fillsGaps, CancellationToken cancellationToken)
    {
        if (!payment.IsInquiry() || !(await _writer.TermsAsync(cancellationToken)).Is(out var terms, out _))
            return payment;

        // A new policy may name another screener, or none.
        var asked = _screening.Begin(payment with { Screening = null }).Screening;
        if (
            asked is not null
            && (
                asked.Id != payment.Screening!.Id
                || !asked.Screeners.SequenceEqual(payment.Screening.Screeners)
                || !(payment.Screening.Holds() || payment.Screening.IsFresh(_time.GetUtcNow()))
            )
        )
            return await ScreenAsync(
                await _ledger.ChangeAsync(payment.Id, current =>
                    current.IsInquiry() ? _screening.Asking(current, asked.Screeners, terms) : current
                ),
                cancellationToken
            );
        if (asked is not null && payment.Phase() is PaymentPhase.Inquiring)
            return payment;

        await _ledger.Siblings.RefreshAsync();
        if (!(await _writer.PreparePlaceAsync(payment, fillsGaps, terms, cancellationToken)).Is(out var place, out var refusal))
            return refusal;
        if (await _strangerGate.HoldAsync(payment) is { } held)
            return held;
        await _signing.MakeRoomAsync(payment.Id, _ => true, cancellationToken);
        payment = await _ledger.ChangeAsync(payment.Id, current =>
            current.IsInquiry() && _ledger.WhyNoPlace() is null ? _screening.Begin(place(current)) : current
        );
        if (payment.IsInquiry())
            return LedgerRefusals.Stale;
        return (await YieldToSiblingsAsync(payment, cancellationToken)).Is(out payment!, out refusal)
            ? await ScreenAsync(payment, cancellationToken)
            : refusal;
    }
}
