using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Keys;

/// <summary>A key from a file, while a ceremony uses it. It lives in the platform's crypto library, which wipes it on dispose.</summary>
internal sealed class SoftwareSigningKey : SigningKey
{
    private readonly ECDsa? _p256;
    private readonly RSA? _rsa;

    private SoftwareSigningKey(AsymmetricAlgorithm key, CertificateKey publicKey)
        : base(publicKey) => (_p256, _rsa) = (key as ECDsa, key as RSA);

    public override byte[] SignStatement(ReadOnlySpan<byte> statement) =>
        _rsa is null
            ? _p256!.SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence)
            : _rsa.SignData(statement.ToArray(), HashAlgorithmName.SHA256, RSASignaturePadding.Pss);

    public override Outcome<SecretBytes> Open(ReadOnlySpan<byte> box, ReadOnlySpan<byte> header)
    {
        if (_rsa is not null)
        {
            var pkcs8 = _rsa.ExportPkcs8PrivateKey();
            using var exported = SecretBytes.Take(pkcs8);
            if (!RsaOaepPrivateKey.Import(exported).Is(out var rsa, out var refusal))
                return refusal;
            using (rsa)
                return rsa.Decrypt(box);
        }

        var parameters = _p256!.ExportParameters(includePrivateParameters: true);
        using var scalar = SecretBytes.Take(parameters.D);
        if (!P256AgreementKey.Import(scalar).Is(out var key, out var refused))
            return refused;
        using (key)
            return SealedBox.Open(key, header, header, box);
    }

    private protected override void Release()
    {
        _p256?.Dispose();
        _rsa?.Dispose();
    }

    /// <summary>Takes the key over: disposed here where it is refused.</summary>
    internal static Outcome<SigningKey> Own(AsymmetricAlgorithm key)
    {
        if (CertificateKey.Parse(key.ExportSubjectPublicKeyInfo()).Is(out var publicKey, out var refusal))
            return new SoftwareSigningKey(key, publicKey);

        key.Dispose();
        return refusal;
    }

    internal override X509SignatureGenerator CertificateSigner() =>
        _rsa is null ? X509SignatureGenerator.CreateForECDsa(_p256!) : X509SignatureGenerator.CreateForRSA(_rsa, RSASignaturePadding.Pkcs1);

    internal string ExportEncrypted(ReadOnlySpan<byte> passphrase, KeyProtection protection) =>
        ((AsymmetricAlgorithm?)_rsa ?? _p256!).ExportEncryptedPkcs8PrivateKeyPem(
            passphrase,
            new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, protection.Iterations)
        );
}
