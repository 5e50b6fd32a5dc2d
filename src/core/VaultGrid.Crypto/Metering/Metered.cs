namespace VaultGrid.Crypto;

/// <summary>What <see cref="WorkMeter"/> counts. No amount depends on a secret.</summary>
public enum Metered
{
    /// <summary>Bytes hashed through <see cref="Hash256"/>: statements, documents and messages, but not key derivation or TLS.</summary>
    Sha256Bytes,

    /// <summary>Child keys derived, public or private.</summary>
    Bip32Steps,

    /// <summary>ECDSA signatures, verifications and recoveries, point multiplications on secp256k1 and P-256, RSA verifications.</summary>
    PublicKeyOperations,

    /// <summary>Files and directories synced through <see cref="DurableFile"/>.</summary>
    DiskSyncs,
}
