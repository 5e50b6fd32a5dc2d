namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Under totals, gives a payment no transaction nonce above that of an unsigned one. Holders haven't counted that one, so the later could
/// take its room and then wait behind it until the total renews.
/// </summary>
internal sealed class UnsignedPredecessorCheck(IChainAccount onChain, AccountState state) : IPaymentCheck
{
    /// <summary>True for a payment that has its nonce and needs approvals. An own call's room is reserved when it is ordered.</summary>
    public static bool IsUncounted(Payment payment) =>
        payment.Phase() is PaymentPhase.AwaitsApprovals or PaymentPhase.AwaitsBatch or PaymentPhase.Renumbered;

    public Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (candidate is not { NeedsNonce: true, Policy.Rules.HasTotals: true } || FindLast(candidate.Payment) is not { } earlier)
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

    private Payment? FindLast(Payment waiting)
    {
        var free = ((INonceAccount)onChain).FreeNonce();
        var awaited = waiting.Reason is { Kind: ReasonKind.EarlierPayment, Nonce: { } nonce } ? (ulong)nonce : free;
        return state.Open.Where(other => other.Nonce < free && IsUncounted(other) && IsAhead(other)).MaxBy(other => other.Nonce);

        // Orders that came during the wait could starve the payment. One with keepers gave way too, and has its approvals.
        bool IsAhead(Payment other) => other.Nonce <= awaited || other.Versions[0].ReadRequest().Keepers is not null;
    }
}
