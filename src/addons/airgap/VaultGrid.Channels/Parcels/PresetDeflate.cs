using System.IO.Compression;

namespace VaultGrid.Channels;

/// <summary>
/// Deflate (RFC 1951) with a preset dictionary of at most 32 KiB. The platform has no call for that: the dictionary goes through the stream
/// first, and what it came to is left out.
/// </summary>
internal static class PresetDeflate
{
    public static byte[] Compress(ReadOnlySpan<byte> dictionary, ReadOnlySpan<byte> bytes)
    {
        using var packed = new MemoryStream();
        using (var deflate = new DeflateStream(packed, CompressionLevel.SmallestSize, leaveOpen: true))
        {
            // A flush ends the block at a byte's end, and keeps the window.
            deflate.Write(dictionary);
            deflate.Flush();
            packed.SetLength(0);
            deflate.Write(bytes);
        }

        return packed.ToArray();
    }

    /// <summary>Exactly so many bytes; null where the stream has more or fewer, or is none.</summary>
    public static byte[]? Expand(ReadOnlySpan<byte> dictionary, ReadOnlySpan<byte> packed, int length)
    {
        var (low, high) = ((byte)(dictionary.Length & 0xFF), (byte)(dictionary.Length >> 8));
        byte[] storedBlock = [0, low, high, (byte)(low ^ 0xFF), (byte)(high ^ 0xFF), .. dictionary];
        using var inflate = new DeflateStream(new MemoryStream([.. storedBlock, .. packed]), CompressionMode.Decompress);
        var bytes = new byte[dictionary.Length + length];
        try
        {
            inflate.ReadExactly(bytes);
            return inflate.ReadByte() < 0 ? bytes[dictionary.Length..] : null;
        }
        catch (Exception broken) when (broken is InvalidDataException or EndOfStreamException)
        {
            return null;
        }
    }
}
