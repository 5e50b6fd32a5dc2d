using System.Numerics;

namespace VaultGrid.Model.Solana;

/// <summary>An address of Solana: 32 bytes in Base58. It has no checksum.</summary>
internal static class SolanaAddress
{
    public const int Size = 32;

    private const int LongestText = 44;

    private static readonly string[] Bech32Beginnings = ["bc1", "tb1", "bcrt1"];
    private static readonly BigInteger Prime = BigInteger.Pow(2, 255) - 19;

    /// <summary>The bytes of an address or a blockhash; null for any other text.</summary>
    public static byte[]? BytesOf(string text) =>
        text.Length <= LongestText && Base58Text.TryDecode(text, out var bytes) && bytes.Length == Size ? bytes : null;

    /// <summary>Reads an address as people paste it. The refusal doesn't quote the text, which may be a private key.</summary>
    public static Outcome<string> Read(string? text)
    {
        var address = PastedText.Trim(text);
        return Fault(address) is { } fault ? new Refusal(RefusalCode.InputMalformed, $"not a Solana address: {fault}") : address;
    }

    /// <summary>True for about 44 letters and digits that are neither hex nor Bech32, which has a 1 among its first few.</summary>
    public static bool LooksLike(string text) =>
        text.Length is >= 40 and <= 48
        && text[0] != '0'
        && text.All(char.IsAsciiLetterOrDigit)
        && !text.All(char.IsAsciiHexDigit)
        && !Bech32Beginnings.Any(beginning => text.StartsWith(beginning, StringComparison.OrdinalIgnoreCase))
        && !(IsInOneCase(text) && text.AsSpan(0, 8).Contains('1'));

    /// <summary>True for about one whole address in 17, and for most others once they have lost a character.</summary>
    public static bool IsShort(string text) => text.Length == LongestText - 1 && BytesOf(text) is not null;

    /// <summary>False for an address that no key has: programs derive theirs off the curve, and so do token accounts.</summary>
    public static bool IsOnCurve(string address)
    {
        var bytes = BytesOf(address)!;
        bytes[^1] &= 0x7F;
        var square = BigInteger.ModPow(new BigInteger(bytes, isUnsigned: true), 2, Prime);

        // x² = (y² − 1) / (d·y² + 1) with d = −121665 / 121666, and a quotient is a square where the product is.
        var product = (square + Prime - 1) * (121666 + (121665 * (Prime - square))) * 121666;
        return BigInteger.ModPow(product, (Prime - 1) / 2, Prime) <= 1;
    }

    private static string? Fault(string text)
    {
        // Without a checksum, an address whose case was changed would pass, and so would a mistyped one of another chain.
        if (text.Length >= Size && IsInOneCase(text) && !text.EndsWith("1111", StringComparison.Ordinal))
            return "all its letters have one case; copy it again, from where the case was kept";
        if (BytesOf(text) is not null)
            return null;
        return text.Length <= LongestText && !Base58Text.TryDecode(text, out _)
            ? "it has a character that Base58 doesn't have, such as 0, O, I or l"
            : $"it has {text.Length} characters, which are not {Size} bytes in Base58; copy the whole address";
    }

    private static bool IsInOneCase(string text) => !text.Any(char.IsAsciiLetterUpper) || !text.Any(char.IsAsciiLetterLower);
}
