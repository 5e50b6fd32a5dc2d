using System.Globalization;
using System.Text;

namespace VaultGrid.Model.Json;

/// <summary>Text that looks like what it is: no control characters, nothing that reorders or hides what a person reads.</summary>
public static class PlainText
{
    private const int BlackFlag = 0x1F3F4;

    /// <summary>Hands the text back.</summary>
    /// <exception cref="FormatException">It holds a control, format (bidi, zero-width), surrogate or private-use character.</exception>
    public static string Check(string text)
    {
        if (IsPlainAscii(text))
            return text;
        foreach (var rune in text.EnumerateRunes())
        {
            if (!IsPlain(rune))
                throw new FormatException($"a text holds the character U+{rune.Value:X4}, which can't be shown plainly");
        }

        return text;
    }

    /// <summary>True where every character of the text can be shown plainly.</summary>
    public static bool IsPlain(string text)
    {
        if (IsPlainAscii(text))
            return true;
        foreach (var rune in text.EnumerateRunes())
        {
            if (!IsPlain(rune))
                return false;
        }

        return true;
    }

    /// <summary>
    /// True where a person sees every character, and two texts that look the same are the same but for letters that look alike: plain,
    /// without fillers, joiners, variation selectors and blanks other than the space. Asked of what is new; what was approved before stays
    /// as it is.
    /// </summary>
    public static bool IsSeen(string text)
    {
        if (IsPlainAscii(text))
            return true;
        foreach (var rune in text.EnumerateRunes())
        {
            if (!IsPlain(rune) || IsBlank(rune))
                return false;
        }

        return true;
    }

    /// <summary>
    /// Pasted text as a new document holds it. Blanks of any width become spaces. Joiners, variation selectors and the like are dropped,
    /// so an emoji keeps its visible parts. Text that <see cref="IsSeen"/> stays as it is. Controls that reorder or hide text stay too,
    /// for <see cref="FirstUnseen"/> to name.
    /// </summary>
    public static string Tidy(string text)
    {
        if (IsSeen(text))
            return text;
        var tidy = new StringBuilder(text.Length);
        var isInFlag = false;
        foreach (var rune in PastedText.Trim(text).EnumerateRunes())
        {
            // Tag characters spell the region of a flag such as Scotland's. Anywhere else they are hidden text.
            var isTagOfFlag = isInFlag && rune.Value is >= 0xE0020 and <= 0xE007F;
            isInFlag = isTagOfFlag || rune.Value == BlackFlag;
            if (isTagOfFlag || OnlyShapes(rune))
                continue;
            var isSpace = rune.Value == '\t' || Rune.GetUnicodeCategory(rune) == UnicodeCategory.SpaceSeparator;
            tidy.Append(isSpace ? " " : rune.ToString());
        }

        return tidy.ToString();
    }

    /// <summary>
    /// Names the first character that fails <see cref="IsSeen"/>, such as <c>character 3 is U+202E</c>; null if none does.
    /// </summary>
    public static string? FirstUnseen(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var index = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            if (!IsPlain(rune) || IsBlank(rune))
                return PastedText.Describe(text, index);
            index += rune.Utf16SequenceLength;
        }

        return null;
    }

    // The soft hyphen, zero-width spaces and joiners, the two direction marks, the byte order mark, and variation selectors.
    private static bool OnlyShapes(Rune rune) =>
        rune.Value is 0x00AD or (>= 0x200B and <= 0x200F) or 0x2060 or 0xFEFF or (>= 0xFE00 and <= 0xFE0F) or (>= 0xE0100 and <= 0xE01EF);

    // Unicode's Default_Ignorable_Code_Point, less what isn't plain anyway; spaces; the empty braille pattern.
    private static bool IsBlank(Rune rune) =>
        rune.Value
            is 0x034F
                or 0x115F
                or 0x1160
                or 0x17B4
                or 0x17B5
                or (>= 0x180B and <= 0x180F)
                or 0x2800
                or 0x3164
                or (>= 0xFE00 and <= 0xFE0F)
                or 0xFFA0
                or (>= 0xE0000 and <= 0xE0FFF)
        || (rune.Value != ' ' && Rune.GetUnicodeCategory(rune) == UnicodeCategory.SpaceSeparator);

    private static bool IsPlainAscii(string text) => !text.AsSpan().ContainsAnyExceptInRange(' ', '~');

    // EnumerateRunes yields U+FFFD for a lone surrogate: the replacement character itself is refused with it.
    private static bool IsPlain(Rune rune) =>
        rune != Rune.ReplacementChar
        && Rune.GetUnicodeCategory(rune)
            is not (
                UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.Surrogate
                or UnicodeCategory.PrivateUse
                or UnicodeCategory.OtherNotAssigned
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator
            );
}
