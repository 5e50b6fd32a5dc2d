using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>A key as a token has it, with the mechanisms that its policy allows.</summary>
internal sealed record TokenKey(AgentKey Source, Slot Slot, KeyFamily Family, IReadOnlyList<MechanismType> Mechanisms)
{
    /// <summary>Returns null for BLS and symmetric keys.</summary>
    public static TokenKey? Of(AgentKey key) =>
        key.Description.Type switch
        {
            KeyType.P256 => Of(key, Slot.Common, KeyFamily.Ec, MechanismType.Ecdsa, MechanismType.EcdsaSha256),
            KeyType.Secp256k1 => Of(key, Slot.Secp256k1, KeyFamily.Ec, MechanismType.Ecdsa, MechanismType.EcdsaSha256),
            KeyType.Ed25519 => Of(key, Slot.Ed25519, KeyFamily.EcEdwards, MechanismType.Eddsa),
            KeyType.Rsa2048 or KeyType.Rsa3072 => Of(
                key,
                Slot.Common,
                KeyFamily.Rsa,
                MechanismType.RsaPkcs,
                MechanismType.Sha256RsaPkcs,
                MechanismType.RsaPkcsPss,
                MechanismType.Sha256RsaPkcsPss,
                MechanismType.Sha384RsaPkcsPss,
                MechanismType.Sha512RsaPkcsPss,
                MechanismType.RsaPkcsOaep
            ),
            _ => null,
        };

    /// <summary>The algorithm with which a mechanism signs; null for one that doesn't.</summary>
    public static KeyAlgorithm? AlgorithmOf(KeyType type, MechanismType mechanism) =>
        mechanism switch
        {
            MechanismType.Ecdsa or MechanismType.EcdsaSha256 when type == KeyType.P256 => KeyAlgorithm.EcdsaP256,
            MechanismType.Ecdsa or MechanismType.EcdsaSha256 => KeyAlgorithm.Of(SigningAlgorithm.EcdsaSecp256k1),
            MechanismType.Eddsa => KeyAlgorithm.Of(SigningAlgorithm.Ed25519),
            MechanismType.RsaPkcs or MechanismType.Sha256RsaPkcs => KeyAlgorithm.RsaPkcs1,
            MechanismType.RsaPkcsPss
            or MechanismType.Sha256RsaPkcsPss
            or MechanismType.Sha384RsaPkcsPss
            or MechanismType.Sha512RsaPkcsPss => KeyAlgorithm.RsaPss,
            _ => null,
        };

    private static TokenKey Of(AgentKey key, Slot slot, KeyFamily family, params MechanismType[] mechanisms)
    {
        return new TokenKey(key, slot, family, [.. mechanisms.Where(IsAllowed)]);

        bool IsAllowed(MechanismType mechanism) =>
            AlgorithmOf(key.Description.Type, mechanism) is not { } algorithm || key.Description.Algorithms.Contains(algorithm);
    }
}
