using System.IO.Compression;
using Orleans.Storage;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

internal enum LedgerRecordKind
{
    /// <summary>Gives the file the name by which rosters know it.</summary>
    Label = 1,

    /// <summary>No writer of an earlier term appends after it.</summary>
    Claim = 2,

    Note = 3,

    /// <summary>The holder's piece of a key for seals.</summary>
    Piece = 4,
}

/// <summary>What a holder's file consists of (docs/reference/formats.md, "The wallet's notes").</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Value">The label, or the term.</param>
/// <param name="Number">A note's number.</param>
/// <param name="Bytes">All of it but its seal.</param>
internal sealed record LedgerRecord(LedgerRecordKind Kind, long Value, long Number, ReadOnlyMemory<byte> Bytes)
{
    private const int HeadLength = 1 + (2 * sizeof(long));

    public NotePlace Place => new(Value, Number);

    public Hash256? Piece =>
        Kind == LedgerRecordKind.Piece && Bytes.Length == HeadLength + Hash256.Length ? new Hash256(Bytes.Span[HeadLength..]) : null;

    public static LedgerRecord Label(long label) => Of(LedgerRecordKind.Label, label, 0, []);

    public static LedgerRecord Claim(long term) => Of(LedgerRecordKind.Claim, term, 0, []);

    public static LedgerRecord Of(Hash256 piece) => Of(LedgerRecordKind.Piece, 0, 0, piece.AsSpan());

    public static LedgerRecord Of(NotePlace place, WalletNote note, IGrainStorageSerializer serializer)
    {
        using var packed = new MemoryStream();
        using (var packing = new DeflateStream(packed, CompressionLevel.Optimal))
            packing.Write(serializer.Serialize(note));
        return Of(LedgerRecordKind.Note, place.Term, place.Number, packed.ToArray());
    }

    /// <summary>Null for what no wallet has written.</summary>
    public static LedgerRecord? Parse(ReadOnlyMemory<byte> bytes)
    {
        var reader = new WireReader(bytes.Span);
        var record = new LedgerRecord((LedgerRecordKind)reader.U8(), (long)reader.U64(), (long)reader.U64(), bytes);
        return reader.Failed || !Enum.IsDefined(record.Kind) ? null : record;
    }

    public WalletNote ToNote(IGrainStorageSerializer serializer)
    {
        using var unpacking = new DeflateStream(new MemoryStream(Bytes[HeadLength..].ToArray()), CompressionMode.Decompress);
        return serializer.Deserialize<WalletNote>(BinaryData.FromStream(unpacking))!;
    }

    private static LedgerRecord Of(LedgerRecordKind kind, long value, long number, ReadOnlySpan<byte> body) =>
        new(kind, value, number, new WireWriter().U8((byte)kind).U64((ulong)value).U64((ulong)number).Fixed(body).ToArray());
}
