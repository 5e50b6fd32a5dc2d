namespace VaultGrid.Enclave;

/// <summary>A node's D key: it signs statements and nothing else. Safe for use from any thread.</summary>
internal interface IDeviceKey : IDisposable
{
    /// <summary>The public half.</summary>
    CertificateKey PublicKey { get; }

    /// <summary>
    /// Signs a tagged statement: ECDSA P-256 with SHA-256 (DER), or RSA-PSS with SHA-256 and the salt that the hardware takes.
    /// </summary>
    byte[] Sign(ReadOnlySpan<byte> statement) => SignDigest(Hash256.Sha256(statement));

    /// <summary>The same for a statement whose SHA-256 this enclave has computed. Never pass a digest that came in a call.</summary>
    byte[] SignDigest(Hash256 digest);
}
