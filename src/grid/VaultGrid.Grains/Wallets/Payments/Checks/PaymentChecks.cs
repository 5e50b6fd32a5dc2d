namespace VaultGrid.Grains.Wallets;

/// <summary>Runs an account's checks in the order of <see cref="PaymentCheckFactory"/>, and returns the first refusal.</summary>
internal sealed class PaymentChecks(ImmutableArray<IPaymentCheck> checks) : IPaymentCheck
{
    public Task<Refusal?> BeforeOwnCallAsync(Payment payment, CancellationToken cancellationToken) =>
        FirstRefusalAsync(check => check.BeforeOwnCallAsync(payment, cancellationToken));

    public Task<Refusal?> BeforeOrderAsync(IEnumerable<OrderedTerms> orders, Refusal? draftRefusal) =>
        FirstRefusalAsync(check => check.BeforeOrderAsync(orders, draftRefusal));

    public Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken) =>
        FirstRefusalAsync(check => check.BeforeSigningAsync(candidate, cancellationToken));

    public Task<Refusal?> BeforePayoutAsync(Payment payout, ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken) =>
        FirstRefusalAsync(check => check.BeforePayoutAsync(payout, approvals, cancellationToken));

    public Task<Refusal?> BeforeDeferredNonceAsync(Payment payment) => FirstRefusalAsync(check => check.BeforeDeferredNonceAsync(payment));

    public Task<Refusal?> BeforeSubmissionAsync(Payment payment, string hash) =>
        FirstRefusalAsync(check => check.BeforeSubmissionAsync(payment, hash));

    public Task<Refusal?> BeforeDropAsync(Payment payment) => FirstRefusalAsync(check => check.BeforeDropAsync(payment));

    public void AfterAttempt(Payment payment)
    {
        foreach (var check in checks)
            check.AfterAttempt(payment);
    }

    private async Task<Refusal?> FirstRefusalAsync(Func<IPaymentCheck, Task<Refusal?>> run)
    {
        foreach (var check in checks)
        {
            if (await run(check) is { } refusal)
                return refusal;
        }

        return null;
    }
}
