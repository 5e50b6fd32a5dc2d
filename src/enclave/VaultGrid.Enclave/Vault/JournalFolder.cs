using System.Globalization;

namespace VaultGrid.Enclave;

/// <summary>
/// Slots for the journals of ceremonies: files that stay, so that a ceremony's state is on disk after one flush and without a write of the
/// whole store. A slot is emptied when its ceremony is over, and used again.
/// </summary>
internal sealed class JournalFolder(string path, Func<Hash256, SecretBytes> keys) : IDisposable
{
    /// <summary>The most ceremonies at a time. What ends or settles them takes slots beyond it.</summary>
    public const int Capacity = 64;

    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly Lock _gate = new();
    private readonly Stack<CeremonyJournal> _free = [];
    private int _made;

    /// <summary>
    /// Opens all slots; what a kill left in them is found, and whatever was changed by others is passed over, with a notice.
    /// </summary>
    public IReadOnlyList<(CeremonyJournal Journal, SecretBytes Last)> Open()
    {
        var found = new List<(CeremonyJournal, SecretBytes)>();
        while (File.Exists(PathOf(_made)))
        {
            var journal = new CeremonyJournal(PathOf(_made++), keys, Free);
            if (journal.ReadLast() is { } last)
                found.Add((journal, last));
            else
                _free.Push(journal);
        }

        return found;
    }

    /// <summary>How many slots are in use.</summary>
    public int Taken
    {
        get
        {
            lock (_gate)
                return _made - _free.Count;
        }
    }

    /// <summary>
    /// Durably writes the record that outlives a ceremony into a slot of its own: appended to the ceremony's journal, it would keep that
    /// journal's secrets readable. The slot may exceed the capacity, because a full table must still be able to end its ceremonies.
    /// </summary>
    public CeremonyJournal Keep(SecretBytes snapshot)
    {
        var (journal, isKept) = (Take(), false);
        try
        {
            journal.Append(snapshot, isDurable: true);
            isKept = true;
            return journal;
        }
        finally
        {
            if (!isKept)
                journal.Release();
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_gate)
        {
            while (_free.TryPop(out var journal))
                journal.Dispose();
        }
    }

    /// <summary>A free slot, or a new one.</summary>
    public CeremonyJournal Take()
    {
        lock (_gate)
        {
            if (_free.TryPop(out var journal))
                return journal;
            Directory.CreateDirectory(path, OwnerOnly);
            journal = new CeremonyJournal(PathOf(_made), keys, Free);

            // A slot is counted only after its file exists: a start stops reading at the first missing file, and would lose later slots.
            _made++;
            DurableFile.SyncDirectory(path);
            return journal;
        }
    }

    private string PathOf(int slot) => Path.Combine(path, string.Create(CultureInfo.InvariantCulture, $"slot-{slot:D2}.sealed"));

    private void Free(CeremonyJournal journal)
    {
        lock (_gate)
            _free.Push(journal);
    }
}
