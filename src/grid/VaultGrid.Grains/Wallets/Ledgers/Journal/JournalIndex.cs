using Orleans.Storage;
using VaultGrid.Grains.Audit;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Indexes the legacy journal's lines by account, so that each audit log is read once rather than by every account. A cluster's index is
/// closed once all its enclaves support ledgers.
/// </summary>
internal sealed class JournalIndex(IGrainFactory grains, IWalletStore store, IAuditStore logs, IGrainStorageSerializer serializer)
{
    public const long Closed = long.MaxValue;

    private const int EntriesAtOnce = 4096;
    private const string Accounts = "journal";

    private static CancellationToken Never => CancellationToken.None;

    /// <summary>
    /// The name under which an account's lines are stored like entries: the cluster as term, the audit log position as index.
    /// </summary>
    public static string NameOf(string account) => $"journal of {account}";

    public static string ReopenAdvice(AccountNote lost) =>
        $"the database has forgotten that {lost.Describe()}: 'vaultgrid wallet open' it so";

    /// <summary>Merges each cluster's audit logs, and indexes their new journal lines.</summary>
    public async Task UpdateAsync()
    {
        var site = await grains.AttachedAsync();
        await Task.WhenAll(site.Nodes.GroupBy(node => node.Cluster).Select(UpdateAsync));
    }

    /// <summary>The accounts that the journal names and the database lacks. Journal lines hold too little to reopen them.</summary>
    public async Task<List<AccountNote>> UnopenedAsync()
    {
        var noted = new List<AccountNote>();
        foreach (var cluster in (await grains.AttachedAsync()).Nodes.Select(node => node.Cluster).Distinct())
        {
            var records = await store.ListRecordsAsync(Accounts, new(cluster.Number, 0), int.MaxValue);
            noted.AddRange(records.Select(record => (AccountNote)record.ToEntry(serializer)));
        }

        var open = noted.Count == 0 ? [] : await store.AllAccountsAsync().Select(account => account.Name).ToHashSetAsync();
        return [.. noted.Distinct().Where(note => !open.Contains(note.Account))];
    }

    /// <summary>Refuses to open an account that takes a lost account's name or address, unless both match.</summary>
    public async Task<Refusal?> CheckAsync(AccountNote opening)
    {
        var rivals = (await UnopenedAsync()).FindAll(lost => lost.Account == opening.Account || lost.IsAt(opening));
        return rivals is [var other, ..] && !rivals.Exists(lost => lost.Account == opening.Account && lost.IsAt(opening))
            ? new Refusal(RefusalCode.WalletConflict, ReopenAdvice(other))
            : null;
    }

    private async Task UpdateAsync(IGrouping<ClusterId, NodeId> nodes)
    {
        var cluster = nodes.Key;
        var position = await store.FindJournalEndAsync(cluster, Never);
        if (position == Closed)
            return;

        var ledgers = await Task.WhenAll(nodes.Select(node => LedgerListing.AskAsync(grains, node)));
        AuditProgress progress;
        do progress = await grains.GetGrain<IAuditLogGrain>(cluster.ToString()).CatchUpAsync(Never);
        while (progress.Logs.Any(log => log.Standing == LogStanding.Behind));
        position = await ReadAsync(cluster, position);
        if (ledgers.All(answer => answer.Refusal is null) && progress.Logs.All(log => log.Standing != LogStanding.Silent))
            await AddAsync(cluster, position, Closed, []);
    }

    // Returns how far the audit log is indexed. That position never lies between the two lines of one payment.
    private async Task<long> ReadAsync(ClusterId cluster, long stored)
    {
        var reader = new JournalLines.Reader();
        for (var next = stored; await logs.ReadAsync(cluster, (ulong)next, EntriesAtOnce, Never) is [var first, ..] batches; )
        {
            var entries = batches.SelectMany(one => one.Batch.Entries).Skip((int)(next - (long)first.Position)).ToList();
            if (entries.Count == 0)
                break;
            var notes = new List<StoredNote>();
            foreach (var entry in entries)
            {
                var place = new NotePlace(cluster.Number, ++next);
                var whole = reader.Take(AuditEntry.Parse(entry.Span).Value).Where(note => note is not PaymentNote { Terms: null });
                notes.AddRange(
                    whole.Select(note => new StoredNote(NameOf(note), place, LedgerRecord.Create(place, note, serializer).Bytes))
                );
            }

            var end = reader.Unfinished.Any() ? stored : next;
            await AddAsync(cluster, stored, end, notes);
            stored = end;
        }

        return stored;
    }

    private static string NameOf(WalletNote note) => note is AccountNote ? Accounts : NameOf(AccountOrigin.OwnerOf(note.Account));

    private async Task AddAsync(ClusterId cluster, long before, long end, List<StoredNote> notes)
    {
        if (!await store.AddJournalAsync(cluster, before, end, notes))
            throw new InconsistentStateException($"The database has changed while the audit log of cluster {cluster} was read.");
    }
}
