namespace VaultGrid.Grains.Wallets;

/// <summary>Gives a payment no transaction nonce until the screener that the policy requires has recently cleared the payment.</summary>
internal sealed class ScreenerCheck(WalletSigningRequests requests, PaymentScreening screening) : IPaymentCheck
{
    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (!candidate.NeedsNonce)
            return null;
        return await screening.RequireVerdictAsync(candidate.Payment, requests.ApproversOf(candidate.Approvals), cancellationToken);
    }
}
