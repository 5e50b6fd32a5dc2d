using System.Security.Cryptography;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>
/// The text of Bitcoin's older addresses, which other chains have taken over: a version, a hash of 20 bytes, and 4 bytes of SHA-256 twice,
/// in Base58.
/// </summary>
public static class Base58Address
{
    private const int PayloadLength = 1 + Hash160.Size,
        ChecksumLength = 4;

    // 58^35 > 2^200.
    private const int MostDigits = 35;

    /// <summary>The text of a version and a hash.</summary>
    public static string Encode(byte version, ReadOnlySpan<byte> hash)
    {
        ReadOnlySpan<byte> payload = [version, .. hash];
        return Base58Text.Encode([.. payload, .. Checksum(payload)]);
    }

    /// <summary>Reads a text; false where it has another form, or a wrong checksum.</summary>
    public static bool TryDecode(string text, out byte version, Span<byte> hash)
    {
        version = 0;
        if (
            text is not { Length: <= MostDigits }
            || !Base58Text.TryDecode(text, out var full)
            || full.Length != PayloadLength + ChecksumLength
        )
            return false;
        version = full[0];
        full.AsSpan(1, Hash160.Size).CopyTo(hash);
        return PublicBytes.Equal(Checksum(full.AsSpan(0, PayloadLength)), full.AsSpan(PayloadLength));
    }

    private static byte[] Checksum(ReadOnlySpan<byte> payload) => SHA256.HashData(SHA256.HashData(payload))[..ChecksumLength];
}
