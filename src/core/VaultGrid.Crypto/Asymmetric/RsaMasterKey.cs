using System.Diagnostics;
using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>
/// A Domain's RSA key: signs with PSS or PKCS#1 v1.5, and decrypts OAEP (RFC 8017). It has no raw operation.
/// The key lies in OpenSSL's memory, which is not locked but wiped when freed.
/// </summary>
[DebuggerDisplay("RsaMasterKey(redacted)")]
public sealed class RsaMasterKey : IDisposable
{
    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    private readonly RSA _key;

    private RsaMasterKey(RSA key) => _key = key;

    /// <summary>The bits of a kind's modulus; null for a kind that isn't RSA.</summary>
    public static int? BitsOf(MasterKeyKind kind) =>
        kind switch
        {
            MasterKeyKind.Rsa2048 => 2048,
            MasterKeyKind.Rsa3072 => 3072,
            _ => null,
        };

    /// <summary>Loads a stored key.</summary>
    /// <param name="kind">Its kind.</param>
    /// <param name="pkcs8">PrivateKeyInfo in DER (RFC 5208); stays the caller's.</param>
    /// <returns>The key, or <see cref="RefusalCode.InputMalformed"/>.</returns>
    public static Outcome<RsaMasterKey> Import(MasterKeyKind kind, SecretBytes pkcs8)
    {
        ArgumentNullException.ThrowIfNull(pkcs8);
        var key = RSA.Create();
        try
        {
            key.ImportPkcs8PrivateKey(pkcs8.Span, out var read);
            GC.KeepAlive(pkcs8);
            if (read == pkcs8.Length && key.KeySize == BitsOf(kind))
                return new RsaMasterKey(key);
        }
        catch (CryptographicException)
        {
            // Falls through to the one answer.
        }

        key.Dispose();
        return new Refusal(RefusalCode.InputMalformed, $"this is not a private key of kind {kind} in DER");
    }

    /// <summary>The SubjectPublicKeyInfo in DER.</summary>
    public byte[] ToSubjectPublicKeyInfo() => _key.ExportSubjectPublicKeyInfo();

    /// <summary>Signs a SHA-256 digest with PSS and a salt of 32 bytes.</summary>
    public byte[] SignPss(Hash256 digest) => Sign(digest.AsSpan(), HashAlgorithmName.SHA256, RSASignaturePadding.Pss);

    /// <summary>Signs a <see cref="PssDigest"/>.</summary>
    public Outcome<byte[]> SignPss(ReadOnlySpan<byte> digest) =>
        PssDigest.HashOf(digest.Length).Is(out var hash, out var refusal) ? Sign(digest, hash, RSASignaturePadding.Pss) : refusal;

    /// <summary>Signs a <see cref="DigestInfo"/> with PKCS#1 v1.5.</summary>
    /// <returns>
    /// The signature; <see cref="RefusalCode.InputMalformed"/> for other bytes, which would make signing a way to decrypt.
    /// </returns>
    public Outcome<byte[]> SignPkcs1(ReadOnlySpan<byte> digestInfo) =>
        DigestInfo.Split(digestInfo).Then<byte[]>(parts => Sign(parts.Digest, parts.Hash, RSASignaturePadding.Pkcs1));

    /// <inheritdoc cref="RsaOaepPrivateKey.Decrypt(ReadOnlySpan{byte})"/>
    public Outcome<SecretBytes> Decrypt(ReadOnlySpan<byte> ciphertext) => RsaOaepPrivateKey.Decrypt(_key, ciphertext);

    /// <summary>Releases the key; OpenSSL wipes it.</summary>
    public void Dispose() => _key.Dispose();

    /// <summary>Always the same text.</summary>
    public override string ToString() => "RsaMasterKey(redacted)";

    /// <summary>Draws a key, as PrivateKeyInfo in DER.</summary>
    internal static SecretBytes Draw(int bits)
    {
        using var key = RSA.Create(bits);
        return RsaOaepPrivateKey.Export(key);
    }

    // A faulty CRT signature gives the key away, so none leaves unverified.
    private byte[] Sign(ReadOnlySpan<byte> digest, HashAlgorithmName hash, RSASignaturePadding padding)
    {
        var signature = _key.SignHash(digest, hash, padding);
        return _key.VerifyHash(digest, signature, hash, padding)
            ? signature
            : throw new InvalidOperationException("The platform signed what doesn't verify.");
    }
}
