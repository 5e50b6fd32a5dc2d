using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>
/// The text of older addresses: a version, the hash of a key or script, 4 bytes of SHA-256 twice, in Base58 (each zero byte in front is a
/// 1).
/// </summary>
internal static class Base58Address
{
    private const int PayloadLength = 1 + Hash160.Size,
        FullLength = PayloadLength + 4;

    // 58^35 > 2^200.
    private const int MostDigits = 35;
    private const byte Zero = (byte)'1';

    public static string Encode(byte version, ReadOnlySpan<byte> hash)
    {
        Span<byte> full = [version, .. hash, 0, 0, 0, 0],
            digits = stackalloc byte[MostDigits];
        Checksum(full[..PayloadLength], full[PayloadLength..]);
        var zeros = LeadingZeros(full);
        Base58.EncodeVarTime(full, digits);
        return new string((char)Zero, zeros) + Encoding.ASCII.GetString(digits.TrimStart(Zero));
    }

    public static bool TryDecode(string text, out byte version, Span<byte> hash)
    {
        version = 0;
        if (text.Length > MostDigits || !Ascii.IsValid(text))
            return false;
        Span<byte> full = stackalloc byte[FullLength],
            checksum = stackalloc byte[4];
        var digits = Encoding.ASCII.GetBytes(text);
        if (!Base58.TryDecodeVarTime(digits, full) || LeadingZeros(full) != digits.Length - digits.AsSpan().TrimStart(Zero).Length)
            return false;
        Checksum(full[..PayloadLength], checksum);
        version = full[0];
        full[1..PayloadLength].CopyTo(hash);
        return PublicBytes.Equal(checksum, full[PayloadLength..]);
    }

    private static int LeadingZeros(ReadOnlySpan<byte> bytes) => bytes.Length - bytes.TrimStart((byte)0).Length;

    private static void Checksum(ReadOnlySpan<byte> payload, Span<byte> checksum)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(payload, hash);
        SHA256.HashData(hash, hash);
        hash[..4].CopyTo(checksum);
    }
}
