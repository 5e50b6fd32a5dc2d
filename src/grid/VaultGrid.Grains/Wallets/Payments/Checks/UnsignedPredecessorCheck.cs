namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Under totals, gives a payment no transaction nonce behind an earlier one that has no signature. Holders haven't counted that one, so the
/// later could take its room and then wait behind it until the total renews.
/// </summary>
internal sealed class UnsignedPredecessorCheck(AccountState state) : IPaymentCheck
{
    /// <summary>The payment that keeps this one, which gives way, from its nonce.</summary>
    public static Payment? Find(AccountState state, Payment waiting) =>
        state.Open.FirstOrDefault(other => AwaitsSignature(other) && IsAhead(other, waiting));

    public Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (candidate is not { NeedsNonce: true, Policy.Rules.HasTotals: true } || Find(state, candidate.Payment) is not { } earlier)
            return Task.FromResult<Refusal?>(null);
        var refusal = new Refusal(
            RefusalCode.GridUnavailable,
            $"waits for payment {earlier.Id}, which has nonce {earlier.Nonce} and is not signed"
        )
        {
            Reason = new(ReasonKind.EarlierPayment) { Payment = earlier.Id, Nonce = (long?)earlier.Nonce },
        };
        return Task.FromResult<Refusal?>(refusal);
    }

    private static bool AwaitsSignature(Payment payment) =>
        payment.Phase() is PaymentPhase.AwaitsApprovals or PaymentPhase.AwaitsBatch or PaymentPhase.Renumbered;

    // Later orders that keep their place could starve the waiting payment. One with keepers gave way too, and was approved sooner.
    private static bool IsAhead(Payment other, Payment waiting) =>
        other.Ordered <= waiting.Ordered || other.Versions[0].ReadRequest().Keepers is not null;
}
