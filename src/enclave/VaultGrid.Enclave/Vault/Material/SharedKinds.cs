using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Enclave;

/// <summary>Joins <see cref="KeyKinds"/> to the protocols, which the model doesn't reference.</summary>
internal static class SharedKinds
{
    /// <summary>The ciphersuite of a kind that signs with FROST, or null.</summary>
    public static FrostSuite? Suite(this KeyKind kind) =>
        (kind.Protocol(), kind.Algorithm()) switch
        {
            (FrostProtocol.Name, SigningAlgorithm.Schnorr) => FrostSuite.Secp256k1,
            (FrostProtocol.Name, SigningAlgorithm.Taproot) => FrostSuite.Taproot,
            (FrostProtocol.Name, SigningAlgorithm.Ed25519) => FrostSuite.Ed25519,
            _ => null,
        };

    /// <summary>The public key as its verifiers have it.</summary>
    public static byte[] Encode(this KeyKind kind, SharedKey key) => kind.Suite()?.EncodeKey(key.PublicKey) ?? key.EncodePublicKey();
}
