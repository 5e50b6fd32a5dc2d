namespace VaultGrid.Crypto;

/// <summary>What a part of a <see cref="CredentialFile"/> is.</summary>
public enum CredentialKind
{
    /// <summary>None of those below.</summary>
    Other,

    /// <summary>An X.509 certificate.</summary>
    Certificate,

    /// <summary>An X.509 revocation list.</summary>
    RevocationList,

    /// <summary>A certificate request (PKCS#10).</summary>
    CertificateRequest,

    /// <summary>A SubjectPublicKeyInfo.</summary>
    PublicKey,

    /// <summary>A private key as PKCS#8.</summary>
    PrivateKey,

    /// <summary>A private key as SEC 1 has it.</summary>
    EcPrivateKey,

    /// <summary>A private key as PKCS#1 has it.</summary>
    RsaPrivateKey,

    /// <summary>A private key as encrypted PKCS#8.</summary>
    EncryptedPrivateKey,

    /// <summary>Certificates and perhaps a private key, as PKCS#12.</summary>
    Pkcs12,
}
