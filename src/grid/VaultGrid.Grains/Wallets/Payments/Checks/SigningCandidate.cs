namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An unsigned transaction with its approvals, on one pass through the checks. Earlier checks fill in what later ones use.
/// </summary>
internal sealed class SigningCandidate(Payment payment, PaymentVersion version, ImmutableArray<GivenApproval> approvals)
{
    /// <summary>The payment being checked. A check that stores a change puts the changed payment here.</summary>
    public Payment Payment { get; set; } = payment;

    public PaymentVersion Version { get; } = version;

    /// <summary>The transaction to sign: <see cref="Version"/>, unless <see cref="FeeCheck"/> has raised its fee.</summary>
    public PaymentVersion Priced { get; set; } = version;

    public ImmutableArray<GivenApproval> Approvals => approvals;

    /// <summary>True if the payment's nonce was deferred, and will be assigned when all checks pass.</summary>
    public bool NeedsNonce { get; } = payment.GivesWay;

    /// <summary>The key's policy, as <see cref="ApprovalsCheck"/> read it; null if the policy is unavailable.</summary>
    public KeyPolicy? Policy { get; set; }

    /// <summary>How long the policy delays the signature, as <see cref="ApprovalsCheck"/> found.</summary>
    public TimeSpan Delay { get; set; }
}
