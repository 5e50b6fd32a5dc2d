using System.Buffers;
using System.Buffers.Binary;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>Writes one <see cref="TokenObject"/>.</summary>
internal sealed class ObjectBuilder
{
    private readonly ArrayBufferWriter<byte> _attributes = new();

    public ObjectBuilder Bytes(AttributeType type, ReadOnlySpan<byte> value)
    {
        Span<byte> header = stackalloc byte[TokenObject.AttributeHeaderLength];
        BinaryPrimitives.WriteUInt32LittleEndian(header, (uint)type);
        BinaryPrimitives.WriteInt32LittleEndian(header[4..], value.Length);
        _attributes.Write(header);
        _attributes.Write(value);
        return this;
    }

    /// <summary>Adds a CK_ULONG, or an array of them.</summary>
    public ObjectBuilder Numbers(AttributeType type, params ReadOnlySpan<ulong> numbers)
    {
        var value = new byte[numbers.Length * sizeof(ulong)];
        for (var index = 0; index < numbers.Length; index++)
            BinaryPrimitives.WriteUInt64LittleEndian(value.AsSpan(index * sizeof(ulong)), numbers[index]);
        return Bytes(type, value);
    }

    /// <summary>Adds a CK_BBOOL for each type.</summary>
    public ObjectBuilder Flags(bool value, params ReadOnlySpan<AttributeType> types)
    {
        foreach (var type in types)
            Bytes(type, [value ? (byte)1 : (byte)0]);
        return this;
    }

    public void WriteTo(IBufferWriter<byte> list, ulong handle, Slot slot)
    {
        Span<byte> header = stackalloc byte[TokenObject.HeaderLength];
        BinaryPrimitives.WriteUInt64LittleEndian(header, handle);
        BinaryPrimitives.WriteUInt32LittleEndian(header[8..], (uint)slot);
        BinaryPrimitives.WriteInt32LittleEndian(header[12..], _attributes.WrittenCount);
        list.Write(header);
        list.Write(_attributes.WrittenSpan);
    }
}
