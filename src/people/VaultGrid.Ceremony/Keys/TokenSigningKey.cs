using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Model.Certificates;
using X509PublicKey = System.Security.Cryptography.X509Certificates.PublicKey;

namespace VaultGrid.Ceremony.Keys;

/// <summary>A key that stays on its PKCS#11 token.</summary>
internal sealed class TokenSigningKey(TokenKey key, CertificateKey publicKey) : SigningKey(publicKey)
{
    public override Pkcs11Uri Token => key.Uri;

    /// <summary>Takes the key over: disposed here where it is refused.</summary>
    public static Outcome<SigningKey> Own(TokenKey key)
    {
        if (CertificateKey.Parse(key.SubjectPublicKeyInfo.Span).Is(out var publicKey, out var refusal))
            return new TokenSigningKey(key, publicKey);

        key.Dispose();
        return refusal with { Detail = $"{key}: {refusal.Detail}" };
    }

    public override byte[] SignStatement(ReadOnlySpan<byte> statement) => key.Sign(statement, RSASignaturePadding.Pss);

    public override Outcome<SecretBytes> Open(ReadOnlySpan<byte> box, ReadOnlySpan<byte> header) => key.Decrypt(box, header);

    internal override X509SignatureGenerator CertificateSigner() => new Signer(key, Public.IsRsa);

    private protected override void Release() => key.Dispose();

    // Certificates and lists are signed with SHA-256 alone.
    private sealed class Signer(TokenKey key, bool isRsa) : X509SignatureGenerator
    {
        // sha256WithRSAEncryption (RFC 4055, 5) and ecdsa-with-SHA256 (RFC 5758, 3.2).
        public override byte[] GetSignatureAlgorithmIdentifier(HashAlgorithmName hashAlgorithm) =>
            Convert.FromHexString(isRsa ? "300d06092a864886f70d01010b0500" : "300a06082a8648ce3d040302");

        public override byte[] SignData(byte[] data, HashAlgorithmName hashAlgorithm) => key.Sign(data, RSASignaturePadding.Pkcs1);

        protected override X509PublicKey BuildPublicKey() =>
            X509PublicKey.CreateFromSubjectPublicKeyInfo(key.SubjectPublicKeyInfo.Span, out _);
    }
}
