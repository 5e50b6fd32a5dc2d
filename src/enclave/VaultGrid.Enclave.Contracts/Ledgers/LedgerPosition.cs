using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>A place between two notes of one holder's ledger. The default is the start.</summary>
/// <param name="Count">How many notes stand before it.</param>
/// <param name="Length">Their bytes. With the count, it leads to the place without an index.</param>
/// <param name="Hash">Their running hash.</param>
public readonly record struct LedgerPosition(ulong Count, ulong Length, Hash256 Hash)
{
    /// <summary>Its bytes when written.</summary>
    public const int Size = (2 * sizeof(ulong)) + Hash256.Length;

    /// <summary>The position behind a note that stands here.</summary>
    public LedgerPosition After(ReadOnlySpan<byte> note) =>
        new(Count + 1, Length + (ulong)note.Length, Hash256.Of("ledger", [.. Hash.AsSpan(), .. Hash256.Sha256(note).AsSpan()]));

    /// <summary>The position behind notes that begin here.</summary>
    public LedgerPosition Behind(IEnumerable<ReadOnlyMemory<byte>> notes) => notes.Aggregate(this, (at, note) => at.After(note.Span));

    /// <summary>Writes a position.</summary>
    public static void Write(WireWriter writer, LedgerPosition position)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.U64(position.Count).U64(position.Length).Hash(position.Hash);
    }

    /// <summary>Reads a position.</summary>
    public static LedgerPosition Read(ref WireReader reader) => new(reader.U64(), reader.U64(), reader.Hash());
}
