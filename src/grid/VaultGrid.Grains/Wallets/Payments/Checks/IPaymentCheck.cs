namespace VaultGrid.Grains.Wallets;

/// <summary>
/// A condition that can make a payment wait. Each method guards one step of a payment, and returns why the step must wait, or null. A
/// check implements only the steps that it guards.
/// </summary>
internal interface IPaymentCheck
{
    private static readonly Task<Refusal?> Passed = Task.FromResult<Refusal?>(null);

    /// <summary>Runs before a payment that its caller is to sign is stored, and again before it gets a deferred nonce.</summary>
    Task<Refusal?> BeforeOwnCallAsync(Payment payment, CancellationToken cancellationToken) => Passed;

    /// <summary>Runs before new orders are stored, and before they are refused with <paramref name="draftRefusal"/>.</summary>
    Task<Refusal?> BeforeOrderAsync(IEnumerable<OrderedTerms> orders, Refusal? draftRefusal) => Passed;

    /// <summary>Runs before an approved payment is signed under its own request, and so before its deferred nonce is assigned.</summary>
    Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken) => Passed;

    /// <summary>Runs just before a batch's payout is signed. All its payouts have met <see cref="BeforeSigningAsync"/> by then.</summary>
    Task<Refusal?> BeforePayoutAsync(Payment payout, ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken) =>
        Passed;

    /// <summary>Runs just before a deferred nonce is assigned, once the blockchain nodes have reported the account's nonce.</summary>
    Task<Refusal?> BeforeDeferredNonceAsync(Payment payment) => Passed;

    /// <summary>Runs before a transaction that the caller has signed is stored.</summary>
    Task<Refusal?> BeforeSubmissionAsync(Payment payment, string hash) => Passed;

    /// <summary>Runs before a payment is dropped, after which a backend may refund it.</summary>
    Task<Refusal?> BeforeDropAsync(Payment payment) => Passed;

    /// <summary>Runs once enclaves have answered an attempt to sign a payment, or none will be made.</summary>
    void AfterAttempt(Payment payment) { }
}
