using System.Text;

namespace VaultGrid.Model;

/// <summary>The names that a policy may give to people.</summary>
/// <remarks>
/// Letters are listed by range, so that programs with different versions of Unicode take the same names. Left out are scripts that run
/// from right to left, combining marks, and all signs with which a name could pass for an identity or for markup.
/// </remarks>
public static class PersonNames
{
    /// <summary>The longest name, in characters.</summary>
    public const int Limit = 40;

    // Each group begins with the letter that the others are taken for.
    private static readonly string[] AlikeLetters =
    [
        "aàáâãäåāăąαаΑА",
        "bβвьΒВЬ",
        "cçćĉċčсС",
        "dďđ",
        "eèéêëēĕėęěεеёΕЕЁ",
        "gĝğġģ",
        "hĥħнΗН",
        "jĵјЈ",
        "kķκкΚК",
        "l1iìíîïĩīĭįıĺļľŀłιіїΙІЇİ",
        "mмΜМ",
        "nñńņňηпΝ",
        "o0òóôõöøōŏőοоΟО",
        "pρрΡР",
        "rŕŗř",
        "sśŝşšșѕЅ",
        "tţťțτтΤТ",
        "uùúûüũūŭůűųυ",
        "vν",
        "xχхΧХ",
        "yýÿŷγуΥУ",
        "zźżžΖ",
    ];

    /// <summary>Says why a text is no name; null where it is one.</summary>
    public static string? Fault(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (name.Length is 0 or > Limit)
            return $"a name has 1 to {Limit} characters";
        foreach (var (place, c) in name.Index())
        {
            if (!IsLetter(c) && !char.IsAsciiDigit(c) && c is not (' ' or '.' or '-' or '\''))
                return $"character {place + 1} is U+{(int)c:X4}; a name has letters, digits, spaces and the signs . - '";
        }

        if (!IsLetter(name[0]) || name[^1] == ' ' || name.Contains("  ", StringComparison.Ordinal))
            return "a name begins with a letter, and has single spaces between its words";
        bool[] alphabets = [name.Any(IsLatin), name.Any(IsGreek), name.Any(IsCyrillic)];
        return alphabets.Count(isUsed => isUsed) > 1 ? "a name doesn't mix Latin, Greek and Cyrillic letters, which look alike" : null;
    }

    /// <summary>What two names have in common that differ only in case, accents, signs or letters that look alike.</summary>
    internal static string Skeleton(string name)
    {
        var skeleton = new StringBuilder(name.Length);
        foreach (var c in name.Where(c => IsLetter(c) || char.IsAsciiDigit(c)))
            skeleton.Append(TakenFor(c) ?? TakenFor(char.ToLowerInvariant(c)) ?? char.ToLowerInvariant(c));
        return skeleton.Replace("rn", "m").Replace("vv", "w").ToString();
    }

    private static char? TakenFor(char c) => AlikeLetters.FirstOrDefault(group => group.Contains(c, StringComparison.Ordinal))?[0];

    private static bool IsLetter(char c) => IsLatin(c) || IsGreek(c) || IsCyrillic(c) || IsEastAsian(c);

    // With the letters of Romanian and Vietnamese.
    private static bool IsLatin(char c) =>
        char.IsAsciiLetter(c)
        || c is (>= '\u00C0' and <= '\u017E' and not '\u00D7' and not '\u00F7') or (>= '\u0218' and <= '\u021B')
        || c is '\u01A0' or '\u01A1' or '\u01AF' or '\u01B0' or (>= '\u1EA0' and <= '\u1EF9');

    private static bool IsGreek(char c) =>
        c is '\u0386' or (>= '\u0388' and <= '\u03CE' and not '\u038B' and not '\u038D' and not '\u03A2');

    private static bool IsCyrillic(char c) => c is (>= '\u0400' and <= '\u045F') or '\u0490' or '\u0491';

    // Hiragana, katakana, Han and Hangul.
    private static bool IsEastAsian(char c) =>
        c
            is (>= '\u3041' and <= '\u3096')
                or (>= '\u30A1' and <= '\u30FC')
                or (>= '\u4E00' and <= '\u9FA5')
                or (>= '\uAC00' and <= '\uD7A3');
}
