namespace VaultGrid.Client;

/// <summary>The public facts of a key. Its public key comes from <see cref="IKey.GetPublicKeyAsync"/>, which checks it.</summary>
public sealed record KeyDescription
{
    /// <summary>Opens this key and no other. Store it, not the name.</summary>
    public required KeyReference Reference { get; init; }

    /// <summary>The name that people gave it; the id of a Domain.</summary>
    public required string Name { get; init; }

    /// <summary>How its secret is held.</summary>
    public required KeyCustody Custody { get; init; }

    /// <summary>Its curve or cipher.</summary>
    public required KeyType Type { get; init; }

    /// <summary>The algorithms that it can sign with and its policy allows; none for a symmetric key.</summary>
    public required IReadOnlyList<KeyAlgorithm> Algorithms { get; init; }

    /// <summary>The paths that it can derive.</summary>
    public required KeyDerivation Derivation { get; init; }

    /// <summary>The policy in force; null for Domains and isolated keys. It is a copy: enclaves go by their own.</summary>
    public KeyPolicy? Policy { get; init; }

    /// <summary>The hash of its creation record, which tells it from an earlier key of its name; null where it has no policy.</summary>
    public Hash256? Birth { get; init; }

    /// <summary>The clusters that hold it, ascending; none where it has no policy.</summary>
    public IReadOnlyList<ClusterId> Clusters { get; init; } = [];

    /// <summary>The revision of a Domain, which grows when its master keys or users change; 0 for other keys.</summary>
    public ulong Revision { get; init; }

    /// <summary>The versions of an opened Domain's master keys, ascending; none in a listing, and for other keys.</summary>
    public IReadOnlyList<uint> Masters { get; init; } = [];

    /// <summary>True for a shared key that existed before it was shared: whoever stole it then still has it.</summary>
    public bool Imported { get; init; }

    /// <summary>Describes a key by its kind alone: with all of that kind's algorithms, and no policy.</summary>
    public static KeyDescription Of(KeyReference reference, string name, KeyKind kind) =>
        new()
        {
            Reference = reference,
            Name = name,
            Custody = kind.Custody(),
            Type = PolicyKeyState.TypeOf(kind),
            Algorithms = [.. kind.Algorithms().Select(KeyAlgorithm.Of)],
            Derivation = (kind.HasChildKeys(), kind.Custody()) switch
            {
                (false, _) => KeyDerivation.None,
                (_, KeyCustody.Copied) => KeyDerivation.Hardened,
                _ => KeyDerivation.NonHardened,
            },
        };
}

/// <summary>The curve or cipher of a key, and the encoding of its public key.</summary>
public enum KeyType
{
    /// <summary>secp256k1: a compressed point, 33 bytes.</summary>
    Secp256k1,

    /// <summary>NIST P-256: an uncompressed point, 65 bytes.</summary>
    P256,

    /// <summary>Ed25519: 32 bytes.</summary>
    Ed25519,

    /// <summary>BLS12-381: a compressed point of G1, 48 bytes.</summary>
    Bls12381,

    /// <summary>RSA of 3072 bits: a SubjectPublicKeyInfo in DER.</summary>
    Rsa3072,

    /// <summary>A key that only encrypts, and has no public key.</summary>
    Symmetric,

    /// <summary>RSA of 2048 bits: a SubjectPublicKeyInfo in DER.</summary>
    Rsa2048,
}

/// <summary>The child keys that a key has.</summary>
public enum KeyDerivation
{
    /// <summary>None: its only path is <c>m</c>.</summary>
    None,

    /// <summary>Those at paths without hardened steps.</summary>
    NonHardened,

    /// <summary>Those at all paths.</summary>
    Hardened,
}
