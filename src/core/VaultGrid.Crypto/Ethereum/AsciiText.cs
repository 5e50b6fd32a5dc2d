using System.Text;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>Text from outside as printable ASCII, so that it can't hide, reorder or forge what stands beside it.</summary>
internal static class AsciiText
{
    /// <summary>Printable ASCII stays; a backslash is doubled; everything else becomes <c>\u{1F680}</c>.</summary>
    internal static string Escape(string text)
    {
        if (!text.AsSpan().ContainsAnyExceptInRange(' ', '~') && !text.Contains('\\', StringComparison.Ordinal))
            return text;
        var escaped = new StringBuilder(text.Length);
        foreach (var rune in text.EnumerateRunes())
        {
            if (rune.Value == '\\')
                escaped.Append(@"\\");
            else if (rune.Value is >= ' ' and <= '~')
                escaped.Append((char)rune.Value);
            else
                escaped.Append($"\\u{{{rune.Value:X}}}");
        }

        return escaped.ToString();
    }
}
