using System.Buffers.Binary;

namespace VaultGrid.Model.Tee;

/// <summary>Reads the little-endian fields of a quote in turn.</summary>
internal sealed class QuoteCursor(ReadOnlyMemory<byte> bytes)
{
    public ReadOnlyMemory<byte> Rest { get; private set; } = bytes;

    public ReadOnlyMemory<byte> Take(uint length)
    {
        Malformed.Unless(length <= Rest.Length, "the quote is cut short");
        var taken = Rest[..(int)length];
        Rest = Rest[(int)length..];
        return taken;
    }

    public ushort U16() => BinaryPrimitives.ReadUInt16LittleEndian(Take(2).Span);

    public uint U32() => BinaryPrimitives.ReadUInt32LittleEndian(Take(4).Span);

    /// <summary>The content of certification data of a type.</summary>
    public QuoteCursor Certification(int type)
    {
        var found = U16();
        return found == type
            ? new(Take(U32()))
            : throw new NotSupportedException(
                $"the quote has certification data of type {found}; expected {type}, with the PCK's certificate path"
            );
    }
}
