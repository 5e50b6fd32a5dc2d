using System.Buffers.Binary;

namespace VaultGrid.Node;

/// <summary>
/// An account in the store's index: which of its two files counts, what its key is derived from, and whether the store was restored since
/// it was written.
/// </summary>
internal readonly record struct AccountFile(bool IsSecond, Hash256 Epoch, bool IsRestored = false) : IWired<AccountFile>
{
    private const byte Second = 1,
        Restored = 2,
        Indexed = 4;

    /// <summary>The first 8 bytes of each device's id; null in an entry that 0.2.0 wrote.</summary>
    public IReadOnlyList<ulong>? Devices { get; private init; }

    public static AccountFile Read(ref WireReader reader)
    {
        var marks = reader.U8();
        return new((marks & Second) != 0, reader.Hash(), (marks & Restored) != 0)
        {
            Devices = (marks & Indexed) != 0 ? reader.List(DeviceSet.Limit, (ref from) => from.U64()) : null,
        };
    }

    public void Write(WireWriter writer)
    {
        writer.U8((byte)((IsSecond ? Second : 0) | (IsRestored ? Restored : 0) | (Devices is null ? 0 : Indexed))).Hash(Epoch);
        if (Devices is not null)
            writer.List(Devices, (to, prefix) => to.U64(prefix));
    }

    public AccountFile With(DeviceSet devices) =>
        this with
        {
            Devices = [.. devices.Members.Select(member => PrefixOf(member.Card.Identity.Id))],
        };

    public bool Has(Hash256 device) => Devices?.Contains(PrefixOf(device)) == true;

    private static ulong PrefixOf(Hash256 device) => BinaryPrimitives.ReadUInt64BigEndian(device.AsSpan());
}
