using System.Buffers.Binary;

namespace VaultGrid.Pkcs11;

/// <summary>
/// A view of the key or certificate at the start of bytes that <see cref="ObjectList.TryCount"/> accepted. Attribute values have the form
/// that PKCS#11 gives them on a 64-bit little-endian machine.
/// </summary>
public readonly ref struct TokenObject(ReadOnlySpan<byte> bytes)
{
    /// <summary>Handle (8 bytes), slot (4) and the length of the attributes (4).</summary>
    public const int HeaderLength = 16;

    /// <summary>Type (4 bytes) and the length of the value (4).</summary>
    public const int AttributeHeaderLength = 8;

    private readonly ReadOnlySpan<byte> _bytes = bytes;

    public ulong Handle => BinaryPrimitives.ReadUInt64LittleEndian(_bytes);

    public Slot Slot => (Slot)BinaryPrimitives.ReadUInt32LittleEndian(_bytes[8..]);

    public int Length => HeaderLength + BinaryPrimitives.ReadInt32LittleEndian(_bytes[12..]);

    public bool TryGet(AttributeType type, out ReadOnlySpan<byte> value)
    {
        var rest = _bytes[HeaderLength..Length];
        while (!rest.IsEmpty)
        {
            value = rest.Slice(AttributeHeaderLength, BinaryPrimitives.ReadInt32LittleEndian(rest[4..]));
            if ((AttributeType)BinaryPrimitives.ReadUInt32LittleEndian(rest) == type)
                return true;
            rest = rest[(AttributeHeaderLength + value.Length)..];
        }

        value = default;
        return false;
    }

    /// <summary>True if it has this CK_BBOOL, and that is CK_TRUE.</summary>
    public bool Has(AttributeType flag) => TryGet(flag, out var value) && value is [1];

    /// <summary>True if it has this CK_ULONG, or an array with it.</summary>
    public bool Has(AttributeType type, ulong number)
    {
        for (TryGet(type, out var value); value.Length >= sizeof(ulong); value = value[sizeof(ulong)..])
        {
            if (BinaryPrimitives.ReadUInt64LittleEndian(value) == number)
                return true;
        }

        return false;
    }

    /// <summary>This CK_ULONG; 0 if it has none.</summary>
    public ulong Number(AttributeType type) =>
        TryGet(type, out var value) && value.Length == sizeof(ulong) ? BinaryPrimitives.ReadUInt64LittleEndian(value) : 0;

    internal static bool IsWellFormed(ReadOnlySpan<byte> bytes)
    {
        if (!TryTake(ref bytes, HeaderLength, out var attributes))
            return false;
        while (!attributes.IsEmpty)
        {
            if (!TryTake(ref attributes, AttributeHeaderLength, out _))
                return false;
        }

        return true;
    }

    // Both headers end with the length of what follows them.
    private static bool TryTake(scoped ref ReadOnlySpan<byte> bytes, int headerLength, out ReadOnlySpan<byte> content)
    {
        content = default;
        if (bytes.Length < headerLength)
            return false;
        var length = BinaryPrimitives.ReadUInt32LittleEndian(bytes[(headerLength - sizeof(uint))..]);
        if (length > bytes.Length - headerLength)
            return false;

        content = bytes.Slice(headerLength, (int)length);
        bytes = bytes[(headerLength + content.Length)..];
        return true;
    }
}
