namespace VaultGrid.Model;

/// <summary>The kind of a key. <see cref="KeyKinds"/> has the properties of each.</summary>
public enum KeyKind
{
    /// <summary>A BIP-32 root of one cluster (a B key), from a 32-byte seed: <c>bip32</c>.</summary>
    Bip32,

    /// <summary>A secp256k1 key in multiplicative shares of several clusters, from a dealer (T and P): <c>threshold-ecdsa</c>.</summary>
    ThresholdEcdsa,

    /// <summary>
    /// Shares of a secp256k1 key made without a dealer, for Schnorr signatures of RFC 9591 (FROST): <c>frost-secp256k1</c>.
    /// </summary>
    FrostSecp256k1,

    /// <summary>The same for signatures of BIP-340 and BIP-341: <c>taproot</c>.</summary>
    Taproot,

    /// <summary>Shares of an Ed25519 key, made without a dealer: <c>ed25519</c>.</summary>
    Ed25519,

    /// <summary>Shares of a BLS12-381 key as Ethereum's consensus has it, made without a dealer: <c>bls</c>.</summary>
    Bls,

    /// <summary>Shares of a key of threshold authenticated encryption (DiSE), made without a dealer: <c>dise</c>.</summary>
    Dise,

    /// <summary>Shares of a secp256k1 key, made without a dealer, for ECDSA signatures (DKLs23): <c>ecdsa</c>.</summary>
    Ecdsa,

    /// <summary>Shares of a P-256 key, made without a dealer, for ECDSA signatures of digests (DKLs23): <c>ecdsa-p256</c>.</summary>
    EcdsaP256,
}
