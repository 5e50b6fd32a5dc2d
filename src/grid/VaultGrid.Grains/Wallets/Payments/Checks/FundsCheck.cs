namespace VaultGrid.Grains.Wallets;

/// <summary>Gives a payment no transaction nonce while the balance can't cover it after the payments that have nonces already.</summary>
internal sealed class FundsCheck(IChainAccount onChain) : IPaymentCheck
{
    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        if (!candidate.NeedsNonce)
            return null;
        return await ((INonceAccount)onChain).CheckFundsAsync(candidate.Payment, candidate.Priced, cancellationToken);
    }
}
