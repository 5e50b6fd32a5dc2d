using System.Text;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Running;

/// <summary>Text from elsewhere, made fit for a terminal: what could move a cursor, hide or reorder text becomes <c>?</c>.</summary>
internal static class Shown
{
    public static string Plain(string text) => Replaced(text, _ => "?");

    /// <summary>For errors, whose cause may be such a character: it becomes its number, such as <c>&lt;U+200B&gt;</c>.</summary>
    public static string Named(string text) => Replaced(text, rune => $"<U+{rune.Value:X4}>");

    private static string Replaced(string text, Func<Rune, string> instead)
    {
        if (PlainText.IsPlain(text))
            return text;
        var plain = new StringBuilder(text.Length);
        foreach (var rune in text.EnumerateRunes())
            plain.Append(PlainText.IsPlain(rune.ToString()) ? rune.ToString() : instead(rune));
        return plain.ToString();
    }
}
