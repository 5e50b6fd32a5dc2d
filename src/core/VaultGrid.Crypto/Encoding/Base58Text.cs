using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace VaultGrid.Crypto;

/// <summary>Public bytes of any length in Base58, with a 1 for each zero byte in front. Never for secrets.</summary>
public static class Base58Text
{
    /// <summary>The most characters that are read, since the time grows with their square.</summary>
    public const int Limit = 6000;

    private const byte Zero = (byte)'1';

    /// <summary>The text of some bytes.</summary>
    public static string Encode(ReadOnlySpan<byte> bytes)
    {
        var number = bytes.TrimStart((byte)0).ToArray();

        // 58³ > 256².
        var digits = new byte[(number.Length * 3 / 2) + 1];
        Base58.EncodeVarTime(number, digits);
        return new string((char)Zero, bytes.Length - number.Length) + Encoding.ASCII.GetString(digits.AsSpan().TrimStart(Zero));
    }

    /// <summary>Reads a text; false where it has other characters, or more than <see cref="Limit"/>.</summary>
    public static bool TryDecode([NotNullWhen(true)] string? text, [NotNullWhen(true)] out byte[]? bytes)
    {
        bytes = null;
        if (text is not { Length: <= Limit } || !Ascii.IsValid(text))
            return false;
        var digits = Encoding.ASCII.GetBytes(text).AsSpan().TrimStart(Zero);

        // 256³ > 58⁴.
        var number = new byte[(digits.Length * 3 / 4) + 1];
        if (!Base58.TryDecodeVarTime(digits, number))
            return false;
        bytes = [.. new byte[text.Length - digits.Length], .. number.AsSpan().TrimStart((byte)0)];
        return true;
    }
}
