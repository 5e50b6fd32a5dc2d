using System.Globalization;
using System.Text;

namespace VaultGrid.Crypto;

/// <summary>
/// Text that was copied from a web page, a chat or a spreadsheet, with the blanks and invisible characters that come along.
/// </summary>
public static class PastedText
{
    // Reverses what follows, so the value that a person saw is not the one behind it.
    private const char RightToLeftOverride = '\u202E';

    /// <summary>The text without blanks and invisible characters at its ends; empty for null.</summary>
    public static string Trim(string? text)
    {
        var rest = text.AsSpan();
        while (!rest.IsEmpty && IsPadding(rest[0]))
            rest = rest[1..];
        while (!rest.IsEmpty && IsPadding(rest[^1]))
            rest = rest[..^1];
        return rest.ToString();
    }

    /// <summary>
    /// A long value such as hex or Base64 in one piece: without the quotes around it, and the blanks and line ends in it.
    /// </summary>
    public static string Join(string? text)
    {
        var trimmed = Trim(text);
        if (trimmed is ['"', .., '"'] or ['\'', .., '\''])
            trimmed = trimmed[1..^1];
        var joined = new StringBuilder(trimmed.Length);
        foreach (var character in trimmed)
        {
            if (!IsPadding(character))
                joined.Append(character);
        }

        return joined.ToString();
    }

    /// <summary>
    /// True for a blank of any width, a line end, and a character that shows nothing, such as U+200B or a byte order mark.
    /// </summary>
    public static bool IsPadding(char character) =>
        char.IsWhiteSpace(character) || (character != RightToLeftOverride && char.GetUnicodeCategory(character) == UnicodeCategory.Format);

    /// <summary>Names the character at a place, for a message: <c>character 3 is 'x'</c>, <c>character 3 is U+200B</c>.</summary>
    /// <param name="text">The text.</param>
    /// <param name="index">The place, from 0.</param>
    public static string Describe(string text, int index)
    {
        ArgumentNullException.ThrowIfNull(text);
        var code = Rune.TryGetRuneAt(text, index, out var rune) ? rune.Value : text[index];
        var name = code switch
        {
            ' ' => "a space",
            '\r' or '\n' => "a line end",
            > ' ' and <= '~' => $"'{(char)code}'",
            _ => $"U+{code:X4}",
        };
        return $"character {index + 1} is {name}";
    }
}
