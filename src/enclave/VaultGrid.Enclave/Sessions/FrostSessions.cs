using System.Security.Cryptography;
using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>Sessions of <c>frost</c>: Schnorr signatures of shared keys on secp256k1 (RFC 9591, BIP-340) and Ed25519.</summary>
internal sealed class FrostSessions : ISessionProtocol
{
    /// <inheritdoc/>
    public string Name => FrostProtocol.Name;

    /// <inheritdoc/>
    public Outcome<SessionOpening> Open(
        VaultKey key,
        SessionHeader header,
        int place,
        ApprovedMessage? approved,
        RandomNumberGenerator random
    )
    {
        var (shared, suite) = (((Share)key.Material).Key, key.Birth.Kind.Suite()!);
        return Shareholders.Open(key, header, (own, holders) =>
            FrostProtocol.Open(
                own.Nonces!,
                shared,
                message => SharedAccounts.Derive(suite, shared, message),
                header,
                place,
                holders,
                approved
            )
        );
    }
}
