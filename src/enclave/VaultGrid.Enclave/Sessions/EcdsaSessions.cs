using System.Security.Cryptography;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.ThresholdEcdsa;

namespace VaultGrid.Enclave;

/// <summary>Sessions of <c>threshold-ecdsa</c>.</summary>
internal sealed class EcdsaSessions : ISessionProtocol
{
    /// <inheritdoc/>
    public string Name => ThresholdEcdsaProtocol.Name;

    /// <inheritdoc/>
    public Outcome<SessionOpening> Open(
        VaultKey key,
        SessionHeader header,
        int place,
        ApprovedMessage? approved,
        RandomNumberGenerator random
    )
    {
        if (key.Material is not DealtShare dealt || !dealt.Share.TryTake(out var lease))
            return new Refusal(RefusalCode.KeyUnknown, $"'{key.Birth.KeyId}' is no key of {Name}, or was destroyed");
        if (
            ThresholdEcdsaProtocol
                .Open(lease.Value.Share, header, place, approved, lease.Value.Noise, random)
                .Is(out var first, out var refusal)
        )
            return new SessionOpening(first, lease);
        lease.Dispose();
        return refusal;
    }
}
