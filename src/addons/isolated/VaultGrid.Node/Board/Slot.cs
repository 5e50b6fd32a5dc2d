using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Node;

/// <summary>
/// A fixed place in a file or a FRAM chip: <c>number (8) ‖ length (4) ‖ content ‖ hash (32)</c>. What was torn reads as nothing.
/// </summary>
internal readonly struct Slot(SafeFileHandle file, long offset, int size)
{
    public const int Overhead = Head + Hash256.Length;

    private const int Head = 12;

    public (ulong Number, byte[] Content)? Read()
    {
        var head = new WireReader(Take(Head));
        var (number, length) = (head.U64(), head.U32());
        if (length > size - Overhead)
            return null;
        var whole = Take(Overhead + (int)length).AsSpan();
        return HashOf(whole[..^Hash256.Length]) == new Hash256(whole[^Hash256.Length..])
            ? (number, whole[Head..^Hash256.Length].ToArray())
            : null;
    }

    public void Write(ulong number, ReadOnlySpan<byte> content)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(content.Length, size - Overhead);
        var writer = new WireWriter(content.Length + Overhead).U64(number).Bytes(content);
        RandomAccess.Write(file, writer.Hash(HashOf(writer.Written)).Written, offset);
        RandomAccess.FlushToDisk(file);
    }

    private static Hash256 HashOf(ReadOnlySpan<byte> bytes) => Hash256.Of("remote-slot", bytes);

    // A chip's driver gives a page at a time.
    private byte[] Take(int length)
    {
        var bytes = new byte[length];
        for (int at = 0, read = 1; at < length && read > 0; at += read)
            read = RandomAccess.Read(file, bytes.AsSpan(at), offset + at);
        return bytes;
    }
}
