using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>All known notes of a ledger. Each term branches off an earlier note, and the log is the way to the tip.</summary>
internal sealed class EntryTree(ILogHost home, LedgerReplica draft, IGrainStorageSerializer serializer)
{
    public const int PageLength = 256;

    private readonly Dictionary<long, TermNote> _terms = [];

    public async ValueTask<TermNote> TermOfAsync(NotePlace note)
    {
        if (_terms.TryGetValue(note.Term, out var known))
            return known;
        var unsaved = draft.Unsaved.Values.Where(record => record.Value == note.Term).MinBy(record => record.Number);
        var first = await home.ListAsync(note with { Number = 0 }, 1) is [var stored] ? stored : unsaved;
        return _terms[note.Term] = (first?.ToNote(serializer) as TermNote).StillStored();
    }

    public async ValueTask<ImmutableArray<Roster>> RostersAtAsync(NotePlace note) =>
        note == NotePlace.Start ? [] : (await TermOfAsync(note)).Rosters;

    /// <summary>The notes that lead to <paramref name="end"/>, and that whoever has come to <paramref name="known"/> lacks.</summary>
    public async ValueTask<NoteWay> WayAsync(NotePlace known, NotePlace end)
    {
        var runs = new Stack<(NotePlace First, long Last)>();
        var fork = known;
        var passesFounding = false;
        while (fork.Term != end.Term)
        {
            var term = await TermOfAsync(fork.Term > end.Term ? fork : end);
            passesFounding |= term.IsFounding;
            if (fork.Term > end.Term)
            {
                fork = term.Follows;
                continue;
            }

            runs.Push((end with { Number = term.Follows.Number + 1 }, end.Number));
            end = term.Follows;
        }

        runs.Push((fork with { Number = fork.Number + 1 }, end.Number));
        var leavesNotes = fork != known || fork.Number > end.Number;
        return new NoteWay(ReadAsync(runs).Chunk(PageLength), leavesNotes && passesFounding);
    }

    /// <summary>Remembers a branch that a founding has parted from the log, on either side.</summary>
    public void KeepStray(NotePlace end) => draft.State = draft.State with { Strays = [.. draft.State.Strays.Union([end])] };

    public List<WalletNote> Open(IEnumerable<LedgerRecord> page) => [.. page.Select(record => record.ToNote(serializer))];

    /// <summary>Writes notes of a term behind a number. Answers the place of the last.</summary>
    public NotePlace Add(NotePlace last, IEnumerable<WalletNote> notes)
    {
        foreach (var note in notes)
        {
            last = last with { Number = last.Number + 1 };
            draft.Add(LedgerRecord.Of(last, note, serializer));
            if (note is TermNote term)
                _terms[last.Term] = term;
        }

        return last;
    }

    private async IAsyncEnumerable<LedgerRecord> ReadAsync(IEnumerable<(NotePlace First, long Last)> runs)
    {
        foreach (var (first, last) in runs)
        {
            for (var next = first; next.Number <= last; )
            {
                var wanted = (int)Math.Min(last - next.Number + 1, PageLength);
                var some = draft.Unsaved.TryGetValue(next, out var unsaved) ? [unsaved] : await home.ListAsync(next, wanted);
                foreach (var record in some.DefaultIfEmpty())
                    yield return record.StillStored();
                next = next with { Number = next.Number + some.Count };
            }
        }
    }
}

/// <param name="Pages">The notes, read as they are asked for.</param>
/// <param name="LeavesStrays">True where known notes are not on the way, and no majority has found them void.</param>
internal sealed record NoteWay(IAsyncEnumerable<LedgerRecord[]> Pages, bool LeavesStrays);
