using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>What RSASSA-PKCS1-v1_5 signs: a digest behind the DER that names its hash (RFC 8017, 9.2).</summary>
/// <remarks>The hashes are SHA-256, SHA-384, SHA-512 and, for old PKCS#11 clients, SHA-1.</remarks>
public static class DigestInfo
{
    /// <summary>The longest one, in bytes.</summary>
    public const int Limit = 19 + SHA512.HashSizeInBytes;

    // RFC 8017, 9.2, note 1. A prefix ends with the length of its digest.
    private static readonly (HashAlgorithmName Hash, byte[] Prefix)[] Forms =
    [
        (HashAlgorithmName.SHA1, Convert.FromHexString("3021300906052b0e03021a05000414")),
        (HashAlgorithmName.SHA256, Convert.FromHexString("3031300d060960864801650304020105000420")),
        (HashAlgorithmName.SHA384, Convert.FromHexString("3041300d060960864801650304020205000430")),
        (HashAlgorithmName.SHA512, Convert.FromHexString("3051300d060960864801650304020305000440")),
    ];

    /// <summary>Puts the prefix before a digest.</summary>
    /// <exception cref="ArgumentException">The hash is none of these, or the digest has another length.</exception>
    public static byte[] Encode(HashAlgorithmName hash, ReadOnlySpan<byte> digest) =>
        Array.Find(Forms, form => form.Hash == hash).Prefix is { } prefix && prefix[^1] == digest.Length
            ? [.. prefix, .. digest]
            : throw new ArgumentException($"{digest.Length} bytes of {hash} are no digest that is signed here.", nameof(digest));

    /// <summary>Takes one apart. Bytes are compared, not parsed as DER, so that the digest is all that a caller can choose.</summary>
    /// <returns>The hash and the digest, or <see cref="RefusalCode.InputMalformed"/>.</returns>
    public static Outcome<(HashAlgorithmName Hash, byte[] Digest)> Split(ReadOnlySpan<byte> encoded)
    {
        foreach (var (hash, prefix) in Forms)
        {
            if (encoded.Length == prefix.Length + prefix[^1] && PublicBytes.Equal(encoded[..prefix.Length], prefix))
                return (hash, encoded[prefix.Length..].ToArray());
        }

        return new Refusal(
            RefusalCode.InputMalformed,
            $"PKCS#1 v1.5 signs a DigestInfo of SHA-1, SHA-256, SHA-384 or SHA-512, and these {encoded.Length} bytes are none"
        );
    }
}
