using System.Buffers.Binary;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>
/// Reads Bitcoin's serialisation: little-endian numbers and lengths as CompactSize. The first fault is kept and everything after it reads
/// as empty, so that whoever reads asks once, at the end.
/// </summary>
internal struct BitcoinReader(ReadOnlyMemory<byte> source)
{
    private int _at;

    public string? Fault { get; private set; }

    public readonly int Left => source.Length - _at;

    public byte U8() => Take(1) is { IsEmpty: false } bytes ? bytes.Span[0] : (byte)0;

    public uint U32() => Take(4) is { IsEmpty: false } bytes ? BinaryPrimitives.ReadUInt32LittleEndian(bytes.Span) : 0;

    public ulong U64() => Take(8) is { IsEmpty: false } bytes ? BinaryPrimitives.ReadUInt64LittleEndian(bytes.Span) : 0;

    public Hash256 Hash() => Take(Hash256.Length) is { IsEmpty: false } bytes ? new Hash256(bytes.Span) : default;

    /// <summary>A number of 1 to 9 bytes; a form longer than it needs to be is a fault.</summary>
    public ulong CompactSize()
    {
        var first = U8();
        if (first < 0xFD)
            return first;
        var (length, least) = first switch
        {
            0xFD => (2, 0xFDUL),
            0xFE => (4, 0x1_0000UL),
            _ => (8, 0x1_0000_0000UL),
        };
        Span<byte> number = stackalloc byte[8];
        Take(length).Span.CopyTo(number);
        var value = BinaryPrimitives.ReadUInt64LittleEndian(number);
        if (Fault is null && value < least)
            Fail("a length is written longer than it needs to be");
        return Fault is null ? value : 0;
    }

    /// <summary>
    /// How many things follow. Each takes <paramref name="least"/> bytes or more, so a number that can't be true costs nothing.
    /// </summary>
    public int Count(int least)
    {
        var count = CompactSize();
        if (count <= (ulong)(Left / least))
            return (int)count;
        Fail("it ends early");
        return 0;
    }

    /// <summary>Bytes behind their length, in place.</summary>
    public ReadOnlyMemory<byte> Bytes() => Take(Count(1));

    public ReadOnlyMemory<byte> Take(int length)
    {
        if (length > Left)
        {
            Fail("it ends early");
            return default;
        }

        _at += length;
        return source.Slice(_at - length, length);
    }

    /// <summary>True where the next bytes are these; they are left where they are.</summary>
    public readonly bool IsNext(ReadOnlySpan<byte> bytes) => source.Span[_at..].StartsWith(bytes);

    public void Fail(string what)
    {
        Fault ??= what;
        _at = source.Length;
    }

    /// <summary>Says whether all was read, nothing was left over and no fault was met.</summary>
    public bool IsDone()
    {
        if (Left > 0)
            Fail("more follows than belongs to it");
        return Fault is null;
    }
}
