using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Crypto;

/// <summary>Bytes in hex as tools print them: in either case, with or without <c>0x</c>, in quotes, in lines. Never for secrets.</summary>
public static class WrittenHex
{
    /// <summary>Reads the bytes; false where the text is empty, or anything but pairs of hex digits.</summary>
    public static bool TryRead(string? text, [NotNullWhen(true)] out byte[]? bytes)
    {
        bytes = null;
        var joined = PastedText.Join(text).ToLowerInvariant();
        return joined.Length > 0 && Hex.TryDecode(joined.StartsWith("0x", StringComparison.Ordinal) ? joined : "0x" + joined, out bytes);
    }
}
