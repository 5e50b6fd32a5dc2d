using System.Globalization;
using System.Text;
using System.Text.Unicode;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Effects;

/// <summary>Shows text that somebody else wrote on one line, so that it can't hide, reorder or forge what stands beside it.</summary>
internal static class MessageText
{
    private const int MostShownText = 10_000;
    private const int MostShownBytes = 512;
    private const int LeastBareHexDigits = 16;
    private const string SignInLetters = "wantsyoutosigninwith";

    /// <summary>True for a text as people type it: visible characters, line ends, tabs, any spaces, and what emoji are joined by.</summary>
    public static bool IsOrdinary(string text)
    {
        foreach (var rune in text.EnumerateRunes())
        {
            var isLayout = rune.Value is '\n' or '\r' or '\t' || Rune.GetUnicodeCategory(rune) == UnicodeCategory.SpaceSeparator;
            var joinsOrStyles = rune.Value is 0x200C or 0x200D or 0xFE0E or 0xFE0F;
            if (!isLayout && !joinsOrStyles && !IsSeen(rune))
                return false;
        }

        return true;
    }

    /// <summary>Keeps visible characters, doubles backslashes, and writes line feeds as <c>\n</c> and all else as <c>\u{9}</c>.</summary>
    public static string Escape(string text, bool asciiOnly = false)
    {
        var escaped = new StringBuilder(text.Length);
        foreach (var rune in text.EnumerateRunes())
        {
            if (rune.Value == '\\')
                escaped.Append(@"\\");
            else if (rune.Value == '\n')
                escaped.Append(@"\n");
            else if (IsSeen(rune) && (rune.IsAscii || !asciiOnly))
                escaped.Append(rune);
            else
                escaped.Append(CultureInfo.InvariantCulture, $"\\u{{{rune.Value:X}}}");
        }

        return escaped.ToString();
    }

    /// <summary>Shows a message's bytes: as escaped words in quotes where they are mostly text, else in hex.</summary>
    public static string Show(ReadOnlySpan<byte> bytes) => Show(bytes, IsMostlyText(bytes), asciiOnly: false);

    /// <summary>Shows data for a program: as escaped ASCII in quotes where all of it is an ordinary text, else in hex.</summary>
    public static string ShowData(ReadOnlySpan<byte> bytes) => Show(bytes, IsText(bytes), asciiOnly: true);

    /// <summary>True where bytes are an ordinary text in UTF-8.</summary>
    public static bool IsText(ReadOnlySpan<byte> bytes) => Utf8.IsValid(bytes) && IsOrdinary(Encoding.UTF8.GetString(bytes));

    /// <summary>True where a person would take bytes for a text, though some of them may be damaged or invisible.</summary>
    public static bool IsMostlyText(ReadOnlySpan<byte> bytes)
    {
        var (isUtf8, readable) = (Utf8.IsValid(bytes), 0);
        foreach (var one in bytes)
        {
            if (one is (>= 0x20 and < 0x7F) or 0x09 or 0x0A or 0x0D || (isUtf8 && one >= 0x80))
                readable++;
        }

        return !bytes.IsEmpty && readable * 4L >= bytes.Length * 3L;
    }

    /// <summary>True where a text has the opening words of a sign-in, in whatever case and with whatever between the letters.</summary>
    public static bool ResemblesSignIn(string text) =>
        string.Concat(text.Where(char.IsAsciiLetter)).Contains(SignInLetters, StringComparison.OrdinalIgnoreCase);

    /// <summary>Warns of a text that spells bytes in hex: wallets take such a text for the bytes. Null for any other text.</summary>
    public static string? HexWarning(string text)
    {
        var trimmed = text.AsSpan().Trim();
        var hasPrefix = trimmed.StartsWith("0x", StringComparison.OrdinalIgnoreCase);
        var digits = hasPrefix ? trimmed[2..] : trimmed;
        if (digits.Length < (hasPrefix ? 2 : LeastBareHexDigits) || digits.Length % 2 != 0)
            return null;

        var bytes = new byte[digits.Length / 2];
        if (Convert.FromHexString(digits, bytes, out _, out _) != System.Buffers.OperationStatus.Done)
            return null;

        var warning = $"looks like {bytes.Length} bytes in hex, but its characters are signed and not those bytes";
        if (IsText(bytes))
            return $"the text {warning}, which read {Show(bytes)}";
        return bytes.Length == Hash256.Length ? $"the text is a hash: nobody sees what it stands for. It {warning}" : $"the text {warning}";
    }

    private static string Show(ReadOnlySpan<byte> bytes, bool asText, bool asciiOnly)
    {
        var shown = bytes[..Math.Min(bytes.Length, asText ? MostShownText : MostShownBytes)];
        var text = asText ? Quote(Escape(Encoding.UTF8.GetString(shown), asciiOnly)) : Hex.Encode(shown);
        return shown.Length == bytes.Length ? text : $"{text} and {bytes.Length - shown.Length} more bytes";
    }

    private static string Quote(string text) => $"\"{text.Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    private static bool IsSeen(Rune rune) => rune.Value is >= ' ' and <= '~' || PlainText.IsSeen(rune.ToString());
}
