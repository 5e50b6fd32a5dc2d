namespace VaultGrid.Enclave;

/// <summary>
/// One ledger. It takes notes only at its end, and tells only of what is on disk. A damaged file is refused and never cut, since a shorter
/// one would agree with a database that went back. Safe for use from any thread.
/// </summary>
/// <remarks>Each call opens the file anew, so any number of accounts needs no descriptors, and an operator may move a file away.</remarks>
internal sealed class LedgerFile(string path)
{
    private readonly Lock _gate = new();
    private LedgerPosition? _end;
    private bool _hasWarned;

    // Where a reader found no sound note.
    private LedgerPosition? _damage;

    /// <summary>The answer of a ledger that has no file.</summary>
    public static LedgerPage Empty(LedgerPosition at) =>
        new(at == default ? LedgerFit.AtEnd : LedgerFit.Contradicted, [], default, default);

    /// <summary>Returns null if the file is damaged or can't be read.</summary>
    public LedgerPosition? End()
    {
        lock (_gate)
        {
            try
            {
                using var records = new LedgerRecords(path);
                return EndOf(records);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                // One file must not hide the other ledgers. A call for this one logs the cause.
                return null;
            }
        }
    }

    public Outcome<LedgerPage> Append(LedgerPosition at, IReadOnlyList<ReadOnlyMemory<byte>> notes)
    {
        lock (_gate)
        {
            if (IsAbsent(path))
                Create();
            using var records = new LedgerRecords(path);
            if (EndOf(records) is not { } end)
                return Damaged();
            if (at != end)
                return records.Has(at) ? Show(records, at, end) : new LedgerPage(LedgerFit.Contradicted, [], default, end);

            if (notes.Count > 0)
                _end = end = records.Append(end, notes);
            return new LedgerPage(LedgerFit.AtEnd, [], end, end);
        }
    }

    /// <summary>Throws where <see cref="File.Exists"/> would guess: a ledger out of reach must not pass for an empty one.</summary>
    public static bool IsAbsent(string path) => (int)new FileInfo(path).Attributes == -1;

    private void Create()
    {
        var folder = Path.GetDirectoryName(path)!;
        DurableFile.CreateDirectory(folder);
        DurableFile.SyncDirectory(Path.GetDirectoryName(folder)!);
        LedgerRecords.Create(path);
        _end = default(LedgerPosition);
        _damage = null;
        _hasWarned = false;
    }

    private LedgerPosition? EndOf(LedgerRecords records)
    {
        if (_damage is { } damage && !records.NotesFrom(damage).Any())
            return null;
        if (_end is { } known && LedgerRecords.OffsetOf(known) == records.Size && records.Has(known))
            return known;
        if (records.ReadMark() is not { } mark)
            return null;

        // A killed process may have left whole notes, or the file's name, in the kernel's memory alone.
        var end = mark.Behind(records.NotesFrom(mark));
        records.CutAt(end);
        DurableFile.SyncDirectory(Path.GetDirectoryName(path)!);
        return _end = end;
    }

    private Outcome<LedgerPage> Show(LedgerRecords records, LedgerPosition at, LedgerPosition end)
    {
        var notes = AppendLedgerCall.FirstPage(records.NotesFrom(at));
        if (notes.Count > 0)
            return new LedgerPage(LedgerFit.Behind, notes, at.Behind(notes), end);
        _damage = at;
        return Damaged();
    }

    private Refusal Damaged()
    {
        var why = $"the file ledgers/{Path.GetFileName(path)} is damaged: move it away while the other holders are up, and it is refilled";
        if (!_hasWarned)
            Notices.Say($"error: {why}");
        _hasWarned = true;
        return new Refusal(RefusalCode.StoreTampered, why);
    }
}
