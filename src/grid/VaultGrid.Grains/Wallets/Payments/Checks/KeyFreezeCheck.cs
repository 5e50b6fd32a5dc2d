using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>Makes payments wait while their key is frozen. Meanwhile none gets a transaction nonce or starts a policy delay.</summary>
internal sealed class KeyFreezeCheck(FreezeView freezes, AccountState state) : IPaymentCheck
{
    public async Task<Refusal?> BeforeOwnCallAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (state.Account.Key is not { } key || !payment.IsSignedAtOnce())
            return null;
        return (await freezes.KnownOfAsync(key)).Forbids([PaymentTerms.ClientNameOf(payment.Caller)]);
    }

    public Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken) =>
        freezes.CheckClientsAsync(candidate.Version.ReadRequest().Key, []).AsTask();
}
