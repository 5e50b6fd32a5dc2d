using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Encoding;

/// <summary>The field types that protocol messages add to the wire encoding. All are public values, never secrets.</summary>
internal static class ProtocolFields
{
    /// <summary>A number from 0 to 255.</summary>
    public static WireWriter U8(this WireWriter writer, int value) => writer.U8(checked((byte)value));

    public static WireWriter Party(this WireWriter writer, PartyIndex party) => writer.U8(party.Value);

    /// <summary>A party; 1 after a fault.</summary>
    public static PartyIndex Party(this ref WireReader reader)
    {
        var value = reader.U8();
        if (value != 0)
            return new PartyIndex(value);
        reader.Fail("a party's index is 0");
        return new PartyIndex(1);
    }

    public static WireWriter Element(this WireWriter writer, GroupElement element) => writer.Fixed(element.Bytes);

    /// <summary>An element; the identity after a fault.</summary>
    public static GroupElement Element(this ref WireReader reader, PrimeGroup group)
    {
        if (group.Decode(reader.Fixed(group.ElementLength)).Is(out var element, out var refusal))
            return element;
        reader.Fail(refusal.Detail);
        return group.Identity;
    }

    public static WireWriter Scalar(this WireWriter writer, PublicScalar scalar) => writer.Fixed(scalar.Bytes);

    /// <summary>A scalar; 0 after a fault.</summary>
    public static PublicScalar Scalar(this ref WireReader reader, PrimeGroup group)
    {
        if (group.DecodeScalar(reader.Fixed(PrimeGroup.ScalarLength)).Is(out var scalar, out var refusal))
            return scalar;
        reader.Fail(refusal.Detail);
        return group.Zero;
    }

    /// <summary>At most 255 items behind a count of one byte.</summary>
    public static WireWriter ShortList<T>(this WireWriter writer, IReadOnlyCollection<T> items, Action<WireWriter, T> write)
    {
        writer.U8(items.Count);
        foreach (var item in items)
            write(writer, item);
        return writer;
    }

    /// <summary>At most 255 items behind a count of one byte.</summary>
    public static IReadOnlyList<T> ShortList<T>(this ref WireReader reader, WireReader.ItemReader<T> read)
    {
        var count = reader.U8();
        var items = new List<T>(Math.Min((int)count, 64));
        for (var i = 0; i < count && !reader.Failed; i++)
            items.Add(read(ref reader));
        return items;
    }
}
