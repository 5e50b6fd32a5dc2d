using System.IO.Compression;
using Orleans.Storage;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

internal enum LedgerRecordKind
{
    /// <summary>Gives a node's log file the random id under which it votes.</summary>
    Label = 1,

    /// <summary>A node's vote for a term. No leader of an earlier term appends after this record.</summary>
    Claim = 2,

    Entry = 3,

    /// <summary>The node's Shamir share of the MAC key that authenticates log records.</summary>
    SealKeyShare = 4,
}

/// <summary>One record of a node's ledger file (docs/reference/formats.md, "The wallet's notes").</summary>
/// <param name="Kind">The record's type.</param>
/// <param name="Value">The voter id in a label record, or the term of a vote or an entry.</param>
/// <param name="Number">An entry's index in the log.</param>
/// <param name="Bytes">The encoded record, without its MAC.</param>
internal sealed record LedgerRecord(LedgerRecordKind Kind, long Value, long Number, ReadOnlyMemory<byte> Bytes)
{
    private const int HeadLength = 1 + (2 * sizeof(long));

    public NotePlace Place => new(Value, Number);

    public Hash256? SealKeyShare =>
        Kind == LedgerRecordKind.SealKeyShare && Bytes.Length == HeadLength + Hash256.Length ? new Hash256(Bytes.Span[HeadLength..]) : null;

    public static LedgerRecord ForVoterId(long label) => Create(LedgerRecordKind.Label, label, 0, []);

    public static LedgerRecord ForVote(long term) => Create(LedgerRecordKind.Claim, term, 0, []);

    public static LedgerRecord Create(Hash256 share) => Create(LedgerRecordKind.SealKeyShare, 0, 0, share.AsSpan());

    public static LedgerRecord Create(NotePlace place, WalletNote entry, IGrainStorageSerializer serializer)
    {
        using var packed = new MemoryStream();
        using (var packing = new DeflateStream(packed, CompressionLevel.Optimal))
            packing.Write(serializer.Serialize(entry));
        return Create(LedgerRecordKind.Entry, place.Term, place.Number, packed.ToArray());
    }

    /// <summary>Returns null for a truncated header or an unknown record type.</summary>
    public static LedgerRecord? Parse(ReadOnlyMemory<byte> bytes)
    {
        var reader = new WireReader(bytes.Span);
        var record = new LedgerRecord((LedgerRecordKind)reader.U8(), (long)reader.U64(), (long)reader.U64(), bytes);
        return reader.Failed || !Enum.IsDefined(record.Kind) ? null : record;
    }

    public WalletNote ToEntry(IGrainStorageSerializer serializer)
    {
        using var unpacking = new DeflateStream(new MemoryStream(Bytes[HeadLength..].ToArray()), CompressionMode.Decompress);
        return serializer.Deserialize<WalletNote>(BinaryData.FromStream(unpacking))!;
    }

    private static LedgerRecord Create(LedgerRecordKind kind, long value, long number, ReadOnlySpan<byte> body) =>
        new(kind, value, number, new WireWriter().U8((byte)kind).U64((ulong)value).U64((ulong)number).Fixed(body).ToArray());
}
