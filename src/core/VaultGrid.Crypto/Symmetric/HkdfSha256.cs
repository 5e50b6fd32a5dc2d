using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>HKDF with SHA-256 (RFC 5869), into locked memory.</summary>
public static class HkdfSha256
{
    /// <summary>The most that one derivation gives: 255 blocks of 32 bytes.</summary>
    public const int MaximumLength = 255 * 32;

    // Most derivations have no salt, and OpenSSL 3 takes longer to set an HMAC up than to compute it. Its key is public: all zeros.
    [ThreadStatic]
    private static IncrementalHash? _unsalted;

    /// <summary>Extracts and expands.</summary>
    /// <param name="keyMaterial">Secret input of any length and form.</param>
    /// <param name="salt">Public; may be empty.</param>
    /// <param name="info">What the key is for; may be empty.</param>
    /// <param name="length">Bytes wanted, 1 to 8160.</param>
    public static SecretBytes Derive(SecretBytes keyMaterial, ReadOnlySpan<byte> salt, ReadOnlySpan<byte> info, int length)
    {
        ArgumentNullException.ThrowIfNull(keyMaterial);
        ArgumentOutOfRangeException.ThrowIfLessThan(length, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(length, MaximumLength);

        // One step each, so that the pseudorandom key between them lies in locked memory too.
        using var pseudorandomKey = new SecretBytes(SHA256.HashSizeInBytes);
        if (salt.IsEmpty)
            ExtractUnsalted(keyMaterial.Span, pseudorandomKey.Span);
        else
            HKDF.Extract(HashAlgorithmName.SHA256, keyMaterial.Span, salt, pseudorandomKey.Span);
        GC.KeepAlive(keyMaterial);

        var derived = new SecretBytes(length);
        HKDF.Expand(HashAlgorithmName.SHA256, pseudorandomKey.Span, derived.Span, info);
        return derived;
    }

    // RFC 5869, 2.2: PRK = HMAC(salt, IKM), where a missing salt is 32 zeros.
    private static void ExtractUnsalted(ReadOnlySpan<byte> keyMaterial, Span<byte> pseudorandomKey)
    {
        // Put back only once it is empty again.
        var hmac = _unsalted ?? IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, new byte[SHA256.HashSizeInBytes]);
        _unsalted = null;
        hmac.AppendData(keyMaterial);
        hmac.GetHashAndReset(pseudorandomKey);
        _unsalted = hmac;
    }
}
