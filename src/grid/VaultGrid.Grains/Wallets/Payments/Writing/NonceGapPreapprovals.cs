using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Chooses the earlier nonces that approving a payment also allows to be filled with zero-value transfers, should they stay unsigned.
/// </summary>
internal sealed class NonceGapPreapprovals(IChainAccount onChain, AccountState state)
{
    // How long nonce gaps may be filled after the earlier payments expire: time for the wallet to notice, also after an outage.
    private static readonly TimeSpan FillingTime = TimeSpan.FromDays(1);

    // Estimates a gap filler's highest fee. Returns 0 if no filler is wanted or possible, since that must not fail the order.
    public async Task<Outcome<UInt256>> EstimateFillerFeeAsync(bool isWanted, PaymentTerms terms, CancellationToken cancellationToken)
    {
        if (!isWanted || terms.Key is null || onChain is not INonceAccount account)
            return UInt256.Zero;
        var fee = await account.FillerFeeAsync(cancellationToken);
        return fee.Refusal is { } refusal && !refusal.Code.IsRetriable() ? UInt256.Zero : fee;
    }

    /// <summary>The lower nonces for which these payments' approvals are to cover zero-value fillers; null if there are none.</summary>
    public NonceGaps? ChooseFillableNonces(List<Payment> payments, UInt256 fillerFee, PaymentTerms terms)
    {
        if (fillerFee.IsZero)
            return null;
        var last = payments[^1];
        var open = state
            .PaymentsFromNonce(((INonceAccount)onChain).NextNonce, last.Caller)
            .Concat(payments)
            .Where(payment => payment.Nonce < last.Nonce && payment.State == PaymentState.AwaitsSignature)
            .ToList();
        if (open.Count == 0)
            return null;

        var latest = open.Append(last).Max(payment => payment.Versions[0].Expires);
        var until = terms.Expiry(latest + FillingTime, last.Ordered);
        var nearestFirst = open.SelectMany(INonceAccount.NoncesOf).Distinct().OrderDescending().Take(NonceGaps.Limit).ToList();
        var dearest = payments.MaxBy(payment => payment.Versions[0].MaxFee)!.Versions[0].Transaction;
        var reading = terms.Explain(onChain.SubjectOf(dearest), dearest).Value;

        // Adding the fees of nonce gap fillers must not push the payment out of any policy rule that allows it. If it does, the fillers'
        // fee margin is cut first, and then their number.
        var permits = terms.CountPermits(reading);
        var (factor, count) = (FeeCeilings.DefaultFactor, nearestFirst.Count);
        while (count > 0)
        {
            var gaps = new NonceGaps(nearestFirst.Take(count), fillerFee.Times(factor), until);
            if (terms.CountPermits(GapFilling.Judged(reading, gaps, payments.Count)) == permits)
                return gaps;
            (factor, count) = factor > 1 ? (factor / 2, count) : (factor, count / 2);
        }

        return null;
    }

    /// <summary>
    /// Tells a caller that signs its own payment which earlier nonces it should also allow the wallet to fill with zero-value transfers.
    /// </summary>
    public static Payment AttachToPayment(Payment payment, NonceGaps? gaps) =>
        payment with
        {
            OfferedGaps = gaps is null ? null : new OfferedGaps(gaps.Nonces, gaps.Fee, gaps.Until),
        };
}
