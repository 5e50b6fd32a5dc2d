using System.Security.Cryptography;

namespace VaultGrid.Model.Certificates;

/// <summary>
/// A public key that VaultGrid accepts: P-256, or RSA of 3072 to 8192 bits with exponent 65537. Imported once, then used from any thread;
/// equal where the SubjectPublicKeyInfo bytes are equal. The native key is freed by its own finaliser.
/// </summary>
public sealed class CertificateKey : IEquatable<CertificateKey>
{
    private const int SmallestModulusBits = 3072;
    private const int LargestModulusBits = 8192;

    // .NET doesn't promise that one instance verifies from two threads.
    private readonly Lock _gate;
    private readonly RSA? _rsa;

    // Approvals come often and at once: their signatures are read strictly, and without the gate.
    private readonly P256PublicKey? _p256;

    // The modulus of a device's RSA key: its signatures may have a salt of any length.
    private readonly byte[]? _device;

    private CertificateKey(byte[] spki, RSA? rsa, P256PublicKey? p256)
    {
        (_gate, _rsa, _p256) = (new(), rsa, p256);
        (Spki, SpkiHash) = (spki, SHA256.HashData(spki));
        Fingerprint = Convert.ToHexStringLower(SpkiHash.Span);
    }

    private CertificateKey(CertificateKey key, byte[] modulus)
    {
        (_gate, _rsa, _device) = (key._gate, key._rsa, modulus);
        (Spki, SpkiHash, Fingerprint) = (key.Spki, key.SpkiHash, key.Fingerprint);
    }

    /// <summary>True for RSA, false for P-256.</summary>
    public bool IsRsa => _rsa is not null;

    /// <summary>SubjectPublicKeyInfo, DER.</summary>
    public ReadOnlyMemory<byte> Spki { get; }

    /// <summary>SHA-256 of <see cref="Spki"/>: what distinguishes admins, beside their identity.</summary>
    public ReadOnlyMemory<byte> SpkiHash { get; }

    /// <summary><see cref="SpkiHash"/> as a value: how records and requests name a device key.</summary>
    public Hash256 Hash => new(SpkiHash.Span);

    /// <summary><see cref="SpkiHash"/> as 64 lower-case hex digits.</summary>
    public string Fingerprint { get; }

    /// <summary>
    /// Reads a DER SubjectPublicKeyInfo (RFC 5480, RFC 3279 §2.3.1); <c>certificate.weak</c> for another algorithm, curve or size.
    /// </summary>
    public static Outcome<CertificateKey> Parse(ReadOnlySpan<byte> spki)
    {
        var bytes = spki.ToArray();
        try
        {
            return SubjectPublicKeyInfo.Read(bytes) switch
            {
                SubjectPublicKeyInfo.P256 => OfP256(bytes),
                SubjectPublicKeyInfo.Rsa { ExponentIsF4: true, ModulusBits: >= SmallestModulusBits and <= LargestModulusBits } => OfRsa(
                    bytes
                ),
                SubjectPublicKeyInfo.Rsa rsa => new Refusal(
                    RefusalCode.CertificateWeak,
                    $"an RSA key of {rsa.ModulusBits} bits: it must have {SmallestModulusBits} to {LargestModulusBits} and the exponent 65537"
                ),
                _ => new Refusal(RefusalCode.CertificateWeak, "the public key is neither P-256 nor RSA"),
            };
        }
        catch (Exception refused) when (Der.IsMalformed(refused))
        {
            return new Refusal(RefusalCode.CertificateMalformed, "the public key is not valid DER");
        }
    }

    /// <summary>
    /// Verifies a signature over a tagged statement, the way everything but certificates is signed: ECDSA with SHA-256 as DER, or RSA-PSS
    /// with SHA-256 and a salt of 32 bytes, for a device's key of any length.
    /// </summary>
    public bool VerifiesStatement(ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature) =>
        VerifiesDigest(Hash256.Sha256(statement), signature);

    /// <summary>The same for a statement whose SHA-256 the caller has computed itself.</summary>
    public bool VerifiesDigest(Hash256 digest, ReadOnlySpan<byte> signature)
    {
        if (_p256 is not null)
            return _p256.VerifyDigest(digest.AsSpan(), signature);
        WorkMeter.Add(Metered.PublicKeyOperations);
        lock (_gate)
        {
            if (_rsa!.VerifyHash(digest.AsSpan(), signature, HashAlgorithmName.SHA256, RSASignaturePadding.Pss))
                return true;
        }

        return _device is not null && PssSignature.SaltLength(_device, digest.AsSpan(), signature) is not null;
    }

    /// <summary>
    /// Encrypts a short secret to this key, as a piece of a backup is: to P-256 a sealed box with the header as transcript and additional
    /// data, to RSA with OAEP and SHA-256, which binds no header.
    /// </summary>
    public byte[] Seal(ReadOnlySpan<byte> header, SecretBytes secret)
    {
        if (!IsRsa)
            return SealedBox.Seal(P256PublicKey.ParseSubjectPublicKeyInfo(Spki.Span).Value, header, header, secret);
        using var rsa = RsaOaepPublicKey.ParseSubjectPublicKeyInfo(Spki.Span).Value;
        return rsa.Encrypt(secret);
    }

    /// <summary>
    /// The same key as a device's, whose hardware chooses how long the salt of its RSA-PSS signatures is. Keys in devices' certificates are
    /// read so.
    /// </summary>
    public CertificateKey OfDevice()
    {
        if (_rsa is null || _device is not null)
            return this;
        lock (_gate)
            return new CertificateKey(this, _rsa.ExportParameters(includePrivateParameters: false).Modulus!);
    }

    /// <inheritdoc/>
    public bool Equals(CertificateKey? other) => other is not null && Fingerprint == other.Fingerprint;

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as CertificateKey);

    /// <inheritdoc/>
    public override int GetHashCode() => Fingerprint.GetHashCode(StringComparison.Ordinal);

    /// <summary>
    /// How long the salt of a device's RSA-PSS signature over a statement is; null for another key's, or where it doesn't verify.
    /// </summary>
    internal int? SaltLength(ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature) =>
        _device is null ? null : PssSignature.SaltLength(_device, SHA256.HashData(statement), signature);

    internal bool Verifies(SignatureAlgorithm algorithm, ReadOnlySpan<byte> data, ReadOnlySpan<byte> signature)
    {
        if (algorithm.IsRsa != IsRsa)
            return false;
        if (_p256 is null)
        {
            WorkMeter.Add(Metered.PublicKeyOperations);
            lock (_gate)
                return _rsa!.VerifyData(data, signature, algorithm.Hash, algorithm.Padding!);
        }

        if (algorithm.Hash == HashAlgorithmName.SHA256)
            return _p256.Verify(data, signature);

        // Rare, and the platform takes longer to import a key than to verify with it.
        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(Spki.Span, out _);
        return key.VerifyData(data, signature, algorithm.Hash, DSASignatureFormat.Rfc3279DerSequence);
    }

    private static Outcome<CertificateKey> OfP256(byte[] spki) =>
        P256PublicKey.ParseSubjectPublicKeyInfo(spki).Is(out var key, out _)
            ? new CertificateKey(spki, null, key)
            : new Refusal(
                RefusalCode.CertificateMalformed,
                "a P-256 public key has one form: named curve, uncompressed point on its curve"
            );

    private static Outcome<CertificateKey> OfRsa(byte[] spki)
    {
        var key = RSA.Create();
        key.ImportSubjectPublicKeyInfo(spki, out var read);
        return read == spki.Length
            ? new CertificateKey(spki, key, null)
            : new Refusal(RefusalCode.CertificateMalformed, "the public key is followed by more bytes");
    }
}
