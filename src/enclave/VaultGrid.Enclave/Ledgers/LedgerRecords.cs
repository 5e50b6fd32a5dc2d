using System.Buffers.Binary;
using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Enclave;

/// <summary>
/// The bytes of an open ledger: <c>"VGLEDGR1" ‖ mark</c>, then for each note <c>length (4) ‖ note ‖ the position behind it</c>.
/// The mark is the position at which the last write began. All before it was on disk by then, so only what follows can be torn.
/// </summary>
internal sealed class LedgerRecords(string path) : IDisposable
{
    private const int HeadSize = 8 + LedgerPosition.Size;
    private const int Framing = sizeof(uint) + LedgerPosition.Size;

    private readonly SafeFileHandle _file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);

    public long Size => RandomAccess.GetLength(_file);

    private static ReadOnlySpan<byte> Magic => "VGLEDGR1"u8;

    public static void Create(string path) => DurableFile.Replace(path, Head(default));

    public static long OffsetOf(LedgerPosition position) => HeadSize + ((long)position.Count * Framing) + (long)position.Length;

    /// <summary>Returns null if the head is damaged, or the file doesn't reach its mark.</summary>
    public LedgerPosition? ReadMark()
    {
        var reader = new WireReader(Read(0, HeadSize));
        reader.Tag(Magic);
        var mark = LedgerPosition.Read(ref reader);
        return reader.AtEnd && Has(mark) ? mark : null;
    }

    public bool Has(LedgerPosition position)
    {
        if (position.Count == 0)
            return position == default;

        // A caller's numbers could overflow the offset.
        if (Math.Max(position.Count, position.Length) > (ulong)Size)
            return false;
        var reader = new WireReader(Read(OffsetOf(position) - LedgerPosition.Size, LedgerPosition.Size));
        return LedgerPosition.Read(ref reader) == position && reader.AtEnd;
    }

    /// <summary>The notes that follow a position, up to the first that is torn or damaged.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> NotesFrom(LedgerPosition position)
    {
        while (NoteAt(OffsetOf(position)) is { } note)
        {
            position = position.After(note);
            if (!Has(position))
                yield break;
            yield return note;
        }
    }

    /// <summary>Returns the new end, once the notes are on disk.</summary>
    public LedgerPosition Append(LedgerPosition end, IReadOnlyList<ReadOnlyMemory<byte>> notes)
    {
        var records = new WireWriter();
        var next = end;
        foreach (var note in notes)
        {
            next = next.After(note.Span);
            LedgerPosition.Write(records.Bytes(note.Span), next);
        }

        try
        {
            // The disk may take these in any order: the old mark is as true as the new one.
            RandomAccess.Write(_file, Head(end), 0);
            RandomAccess.Write(_file, records.Written, OffsetOf(end));
            DurableFile.SyncData(_file);
            return next;
        }
        catch (IOException)
        {
            // After a failed sync, the kernel may show bytes that it will never write.
            CutAt(end);
            throw;
        }
    }

    /// <summary>Drops what follows a position, and brings all before it to disk.</summary>
    public void CutAt(LedgerPosition end)
    {
        RandomAccess.SetLength(_file, OffsetOf(end));
        DurableFile.SyncData(_file);
    }

    public void Dispose() => _file.Dispose();

    private static ReadOnlySpan<byte> Head(LedgerPosition mark)
    {
        var head = new WireWriter().Fixed(Magic);
        LedgerPosition.Write(head, mark);
        return head.Written;
    }

    private byte[]? NoteAt(long offset) =>
        BinaryPrimitives.TryReadUInt32BigEndian(Read(offset, sizeof(uint)), out var length) && length <= AppendLedgerCall.MaxNoteBytes
            ? Read(offset + sizeof(uint), (int)length)
            : null;

    // Shorter where the file ends.
    private byte[] Read(long offset, int length)
    {
        var bytes = new byte[length];
        var filled = 0;
        while (filled < length && RandomAccess.Read(_file, bytes.AsSpan(filled), offset + filled) is > 0 and var read)
            filled += read;
        return filled == length ? bytes : bytes[..filled];
    }
}
