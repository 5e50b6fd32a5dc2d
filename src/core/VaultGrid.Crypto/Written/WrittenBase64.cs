using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Crypto;

/// <summary>
/// Bytes in Base64 as tools print them: in either alphabet, with or without padding, in quotes, in lines. Never for secrets.
/// </summary>
public static class WrittenBase64
{
    /// <summary>Reads the bytes; false where the text is cut off, or has other characters.</summary>
    public static bool TryRead(string? text, [NotNullWhen(true)] out byte[]? bytes)
    {
        var joined = PastedText.Join(text);
        var base64 = joined.Replace('-', '+').Replace('_', '/').PadRight((joined.Length + 3) / 4 * 4, '=');
        var decoded = new byte[base64.Length];
        bytes = Convert.TryFromBase64String(base64, decoded, out var length) ? decoded[..length] : null;
        return bytes is not null;
    }
}
