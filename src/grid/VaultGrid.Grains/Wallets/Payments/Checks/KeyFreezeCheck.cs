using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>Makes payments wait while their key is frozen. Meanwhile none gets a transaction nonce or starts a policy delay.</summary>
internal sealed class KeyFreezeCheck(FreezeView freezes, AccountState state) : IPaymentCheck
{
    // A backend repeats its orders throughout a freeze. Each would take a free nonce for a moment, and so displace that nonce's filler.
    public async Task<Refusal?> BeforeOwnCallOrderAsync(OrderPayment order)
    {
        if (state.Account.Key is not { } key)
            return null;
        return await freezes.CheckKnownAsync(key, PaymentTerms.ClientNameOf(order.Caller));
    }

    public Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken) =>
        freezes.CheckClientsAsync(candidate.Version.ReadRequest().Key, []).AsTask();
}
