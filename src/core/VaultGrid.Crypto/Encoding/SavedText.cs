using System.Runtime.InteropServices;
using System.Security.Cryptography;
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
        return EncodingOf(file, out var mark) is { } encoding ? Encoding.Convert(encoding, Encoding.UTF8, file, mark, file.Length - mark)
            : mark == 0 ? file
            : file[mark..];
    }

    /// <summary>The text.</summary>
    public static string Read(ReadOnlySpan<byte> file)
    {
        var encoding = EncodingOf(file, out var mark) ?? Encoding.UTF8;
        return encoding.GetString(file[mark..]);
    }

    /// <summary>The text in a buffer that can be wiped, of as many characters as the file has bytes.</summary>
    /// <returns>Its length.</returns>
    public static int CopyTo(ReadOnlySpan<byte> file, Span<char> text) =>
        (EncodingOf(file, out var mark) ?? Encoding.UTF8).GetChars(file[mark..], text);

    /// <summary>A passphrase or PIN: the text in UTF-8 without one line end at its end; null where that leaves nothing.</summary>
    /// <param name="file">The file, a short one.</param>
    public static SecretBytes? Secret(ReadOnlySpan<byte> file)
    {
        var (characters, room) = (GC.AllocateArray<char>(file.Length, pinned: true), GC.AllocateArray<byte>(3 * file.Length, pinned: true));
        try
        {
            var length = file.Length;
            if (EncodingOf(file, out var mark) is null)
                file.Slice(mark, length -= mark).CopyTo(room);
            else
                length = Encoding.UTF8.GetBytes(characters.AsSpan(0, CopyTo(file, characters)), room);
            if (length > 0 && room[length - 1] == '\n')
                length--;
            if (length > 0 && room[length - 1] == '\r')
                length--;
            return length > 0 ? SecretBytes.Take(room.AsSpan(0, length)) : null;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(characters.AsSpan()));
            CryptographicOperations.ZeroMemory(room);
        }
    }

    // Null for UTF-8. Without a mark UTF-16 is known by its zeros: nothing that is read here begins with a character beyond U+00FF.
    private static Encoding? EncodingOf(ReadOnlySpan<byte> file, out int mark)
    {
        mark =
            file.StartsWith(Utf8Mark) ? 3
            : file is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] ? 2
            : 0;
        if (mark == 3 || file.Length < 2)
            return null;
        if (file is [0xFF, 0xFE, ..] or [not 0, 0, ..])
            return Encoding.Unicode;
        return file is [0xFE, 0xFF, ..] or [0, not 0, ..] ? Encoding.BigEndianUnicode : null;
    }
}
