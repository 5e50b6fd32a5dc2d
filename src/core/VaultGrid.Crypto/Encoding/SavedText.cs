using System.Text;

namespace VaultGrid.Crypto;

/// <summary>Text files as programs save them: in UTF-8 or UTF-16, with a byte order mark or without.</summary>
public static class SavedText
{
    private static ReadOnlySpan<byte> Utf8Mark => [0xEF, 0xBB, 0xBF];

    /// <summary>The text in UTF-8 without a mark. Bytes that are no text stay as they are, for who reads them to refuse.</summary>
    public static byte[] ToUtf8(byte[] file)
    {
        ArgumentNullException.ThrowIfNull(file);
        return EncodingOf(file, out var mark) is { } encoding ? Encoding.Convert(encoding, Encoding.UTF8, file, mark, file.Length - mark) : mark == 0 ? file : file[mark..];
    }

    /// <summary>The text.</summary>
    public static string Read(ReadOnlySpan<byte> file)
    {
        var encoding = EncodingOf(file, out var mark) ?? Encoding.UTF8;
        return encoding.GetString(file[mark..]);
    }

    /// <summary>The text in a buffer that can be wiped, of as many characters as the file has bytes.</summary>
    /// <returns>Its length.</returns>
    public static int CopyTo(ReadOnlySpan<byte> file, Span<char> text) => (EncodingOf(file, out var mark) ?? Encoding.UTF8).GetChars(file[mark..], text);

    // Null for UTF-8. Without a mark UTF-16 is known by its zeros: nothing that is read here begins with a character beyond U+00FF.
    private static Encoding? EncodingOf(ReadOnlySpan<byte> file, out int mark)
    {
        mark = file.StartsWith(Utf8Mark) ? 3 : file is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] ? 2 : 0;
        if (mark == 3 || file.Length < 2) return null;
        if (file is [0xFF, 0xFE, ..] or [not 0, 0, ..]) return Encoding.Unicode;
        return file is [0xFE, 0xFF, ..] or [0, not 0, ..] ? Encoding.BigEndianUnicode : null;
    }
}
