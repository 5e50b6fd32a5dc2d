using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// All known entries of a ledger, saved or not. Nothing is truncated: each term branches off an earlier entry, and the log is the path from
/// the root to the newest entry.
/// </summary>
internal sealed class LogEntryTree(ILogHost host, LedgerReplica replica, IGrainStorageSerializer serializer)
{
    public const int PageLength = 256;

    private readonly Dictionary<long, TermNote> _terms = [];

    /// <summary>
    /// Finds the log entry that opened a given entry's Raft term. It names the preceding entry and the voter configurations.
    /// </summary>
    public async ValueTask<TermNote> FirstEntryOfTermAsync(NotePlace entry)
    {
        if (_terms.TryGetValue(entry.Term, out var known))
            return known;
        var unsaved = replica.Unsaved.Values.Where(record => record.Value == entry.Term).MinBy(record => record.Number);
        var saved = await host.ListAsync(entry with { Number = 0 }, 1);
        var first = saved is [var stored] ? stored : unsaved;
        return _terms[entry.Term] = (first?.ToEntry(serializer) as TermNote).StillStored();
    }

    /// <summary>As in Raft, a configuration is in force from its entry on, committed or not.</summary>
    public async ValueTask<ImmutableArray<Roster>> VoterSetsAtAsync(NotePlace entry) =>
        entry == NotePlace.Start ? [] : (await FirstEntryOfTermAsync(entry)).Rosters;

    /// <summary>The entries after the common ancestor of <paramref name="known"/> and <paramref name="end"/>, up to the latter.</summary>
    public async ValueTask<EntryPath> PathFromCommonAncestorAsync(NotePlace known, NotePlace end)
    {
        var runs = new Stack<(NotePlace First, long Last)>();
        var fork = known;
        var crossesBootstrap = false;
        while (fork.Term != end.Term)
        {
            var term = await FirstEntryOfTermAsync(fork.Term > end.Term ? fork : end);
            crossesBootstrap |= term.IsFounding;
            if (fork.Term > end.Term)
            {
                fork = term.Follows;
                continue;
            }

            runs.Push((end with { Number = term.Follows.Number + 1 }, end.Number));
            end = term.Follows;
        }

        runs.Push((fork with { Number = fork.Number + 1 }, end.Number));
        var leavesBranch = fork != known || fork.Number > end.Number;
        return new EntryPath(ReadAsync(runs).Chunk(PageLength), leavesBranch && crossesBootstrap);
    }

    public List<WalletNote> Decode(IEnumerable<LedgerRecord> page) => [.. page.Select(record => record.ToEntry(serializer))];

    /// <summary>Adds a new term's first entry to the replica, and returns its term and index.</summary>
    public NotePlace BeginTerm(long term, TermNote start, ImmutableArray<Roster> previous)
    {
        var first = new NotePlace(term, start.Follows.Number + 1);
        replica.BeginTerm(LedgerRecord.Create(first, start, serializer), start, previous);
        _terms[term] = start;
        return first;
    }

    /// <summary>Adds entries to the replica after the leader's last one, and returns the new last entry's term and index.</summary>
    public NotePlace Append(NotePlace last, IEnumerable<WalletNote> entries)
    {
        foreach (var entry in entries)
        {
            last = last with { Number = last.Number + 1 };
            replica.Append(LedgerRecord.Create(last, entry, serializer));
        }

        return last;
    }

    private async IAsyncEnumerable<LedgerRecord> ReadAsync(IEnumerable<(NotePlace First, long Last)> runs)
    {
        foreach (var (first, last) in runs)
        {
            for (var next = first; next.Number <= last; )
            {
                var limit = (int)Math.Min(last - next.Number + 1, PageLength);
                var page = replica.Unsaved.TryGetValue(next, out var unsaved) ? [unsaved] : await host.ListAsync(next, limit);
                foreach (var record in page.DefaultIfEmpty())
                    yield return record.StillStored();
                next = next with { Number = next.Number + page.Count };
            }
        }
    }
}

/// <param name="Pages">The path's entries, loaded page by page.</param>
/// <param name="OrphansBranch">
/// True if the path leaves a log branch that a bootstrap cut off, whose entries may have been committed.
/// </param>
internal sealed record EntryPath(IAsyncEnumerable<LedgerRecord[]> Pages, bool OrphansBranch);
