using System.Buffers;

namespace VaultGrid.Crypto;

/// <summary>What all configuration files have in common: a size limit, and contents that may be secret.</summary>
public static class SettingsText
{
    /// <summary>The longest configuration file, in bytes.</summary>
    public const int MaxLength = 1 << 20;

    private const int LongestWord = 10;
    private const int LongestName = 30;

    private static readonly SearchValues<char> WordCharacters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789 ,-._/"
    );

    /// <summary>The text of a file in UTF-8, however it was saved. Reading stops at the limit.</summary>
    /// <param name="file">The file's contents.</param>
    /// <param name="name">The file's name, for the refusal.</param>
    /// <returns>The text, or <see cref="RefusalCode.InputTooLarge"/>.</returns>
    public static Outcome<byte[]> Load(Stream file, string name)
    {
        ArgumentNullException.ThrowIfNull(file);
        var buffer = new byte[MaxLength + 1];
        var length = file.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        return length <= MaxLength
            ? SavedText.ToUtf8(buffer[..length])
            : new Refusal(RefusalCode.InputTooLarge, $"{name} is too large: a configuration file has at most {MaxLength} bytes (1 MiB)");
    }

    /// <summary>
    /// A wrong number, time or choice in quotes, for a message; null unless it is one short word, which no URL or key is.
    /// </summary>
    public static string? Quoted(string? value) =>
        value is { Length: <= LongestWord } && !value.AsSpan().ContainsAnyExcept(WordCharacters) ? $"'{value}'" : null;

    /// <summary>A setting's path for a message. It ends before the first part that is no name, such as a URL used as a key.</summary>
    /// <param name="path">The names, with colons between them.</param>
    public static string ShownPath(string path)
    {
        ArgumentNullException.ThrowIfNull(path);
        var parts = path.Split(':');
        var names = parts.TakeWhile(IsName).ToList();
        return string.Join(':', names.Count == parts.Length ? names : [.. names, "…"]);
    }

    private static bool IsName(string part) =>
        part.Length <= LongestName && !part.Contains('/', StringComparison.Ordinal) && !part.AsSpan().ContainsAnyExcept(WordCharacters);
}
