using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>Gives a payment no transaction nonce while it would spend deposits that are frozen, or not cleared by screening.</summary>
internal sealed class HeldFundsCheck(WalletSigningRequests requests, DepositGate gate) : IPaymentCheck
{
    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (!candidate.NeedsNonce || candidate.Policy?.Rules?.DepositScreener is null)
            return null;
        var record = await requests.FindAsync(candidate.Version.RequestId!.Value, cancellationToken);
        if (record.Report is not { } filed)
            return null;
        return await gate.TryAsync(filed, candidate.Approvals, cancellationToken);
    }
}
