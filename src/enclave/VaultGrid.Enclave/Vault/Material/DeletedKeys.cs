using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>
/// This cluster's deleted keys, copied or dealt: for each, the approved deletion with the key's birth record as its document. A deleted
/// key's name stays taken, so that no copy, backup or replayed request brings the key back. A shared key records its deletion in its
/// <see cref="Share"/>. Immutable.
/// </summary>
internal sealed class DeletedKeys
{
    /// <summary>None.</summary>
    public static readonly DeletedKeys None = new([]);

    private readonly ImmutableArray<Deleted> _all;
    private byte[]? _stored;

    private DeletedKeys(ImmutableArray<Deleted> all) => _all = all;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/deleted-keys\0"u8;

    /// <summary>True where none was.</summary>
    public bool IsEmpty => _all.IsEmpty;

    /// <summary>How many there are.</summary>
    public int Count => _all.Length;

    /// <summary>What approved them, the oldest first.</summary>
    public IEnumerable<ApprovedRecord> Records => _all.Select(deleted => deleted.Record);

    /// <summary>True for the name of a deleted key.</summary>
    public bool Has(KeyId name) => _all.Any(deleted => deleted.Name == name);

    /// <summary>What approved the deletion of a key; null where it was not deleted.</summary>
    /// <param name="key">The hash of its birth record.</param>
    public ApprovedRecord? Find(Hash256 key) => _all.FirstOrDefault(deleted => deleted.Key == key)?.Record;

    /// <summary>With one more.</summary>
    public DeletedKeys With(BirthRecord birth, ApprovedRecord record) => new(_all.Add(new Deleted(birth.KeyId, birth.Hash(), record)));

    /// <summary>The store's section; empty where there are none. Encoded once, since every step writes it.</summary>
    public byte[] ToBytes() => _stored ??= IsEmpty ? [] : new WireWriter().Fixed(Tag).List([.. Records], ApprovedRecord.Write).ToArray();

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    public static Outcome<DeletedKeys> Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return None;
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var records = reader.List(int.MaxValue, ApprovedRecord.Read);
        if (records.Count == 0)
            reader.Fail("an empty list");
        if (!reader.End("the store's deleted keys", out var refusal, RefusalCode.StoreTampered))
            return refusal;
        var deleted = None;
        foreach (var record in records)
        {
            if (!BirthRecord.Parse(record.Document.Span).Is(out var birth, out refusal))
                return refusal;
            deleted = deleted.With(birth, record);
        }

        return deleted;
    }

    private sealed record Deleted(KeyId Name, Hash256 Key, ApprovedRecord Record);
}
