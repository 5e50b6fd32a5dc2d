using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>Makes payments wait while their key is frozen. Meanwhile none gets a transaction nonce or starts a policy delay.</summary>
internal sealed class KeyFreezeCheck(FreezeView freezes) : IPaymentCheck
{
    public Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken) =>
        freezes.CheckAsync(candidate.Version.ReadRequest().Key, default, []).AsTask();
}
