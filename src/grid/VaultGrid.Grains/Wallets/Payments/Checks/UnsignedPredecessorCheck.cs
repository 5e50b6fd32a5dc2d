namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Under totals, gives a payment no transaction nonce while an earlier one that gave way has its nonce and no signature. Holders haven't
/// counted that one, so the later could take its room and then wait behind it until the total renews.
/// </summary>
internal sealed class UnsignedPredecessorCheck(AccountState state) : IPaymentCheck
{
    /// <summary>The payment that keeps those which give way from their nonces, if there is one.</summary>
    public static Payment? Find(AccountState state) => state.Open.FirstOrDefault(IsUnsigned);

    public Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (candidate is not { NeedsNonce: true, Policy.Rules.HasTotals: true } || Find(state) is not { } earlier)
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

    // Only a payment that was ordered to give way has keepers.
    private static bool IsUnsigned(Payment payment) =>
        payment.Phase() is PaymentPhase.AwaitsApprovals or PaymentPhase.Renumbered && payment.Versions[0].ReadRequest().Keepers is not null;
}
