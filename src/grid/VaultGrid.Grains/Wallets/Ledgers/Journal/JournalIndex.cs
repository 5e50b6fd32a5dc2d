using Orleans.Storage;
using VaultGrid.Grains.Audit;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Sorts the notes that 0.4.0 wrote into the audit logs by account, so that a log is read once and not by every account. A cluster's is
/// closed once all its enclaves hold ledgers.
/// </summary>
internal sealed class JournalIndex(IGrainFactory grains, IWalletStore store, IAuditStore logs, IGrainStorageSerializer serializer)
{
    public const long Closed = long.MaxValue;

    private const int EntriesAtOnce = 4096;
    private const string Accounts = "journal";

    private static CancellationToken Never => CancellationToken.None;

    /// <summary>Where an account's lines are stored. A line's term is its cluster, and its number its place in the log.</summary>
    public static string NameOf(string account) => $"journal of {account}";

    public static string WayBackOf(AccountNote lost) => $"the database has forgotten that {lost.Describe()}: 'vaultgrid wallet open' it so";

    /// <summary>Merges the audit logs, and stores their new notes.</summary>
    public async Task<bool> UpdateAsync()
    {
        await Task.WhenAll((await grains.AttachedAsync()).Nodes.GroupBy(node => node.Cluster).Select(UpdateAsync));
        return true;
    }

    /// <summary>The accounts that the journal has and the database lacks. Its lines don't suffice to open them.</summary>
    public async Task<List<AccountNote>> UnopenedAsync()
    {
        var noted = new List<AccountNote>();
        foreach (var cluster in (await grains.AttachedAsync()).Nodes.Select(node => node.Cluster).Distinct())
        {
            var records = await store.ListRecordsAsync(Accounts, new(cluster.Number, 0), int.MaxValue);
            noted.AddRange(records.Select(record => (AccountNote)record.ToNote(serializer)));
        }

        var open = noted.Count == 0 ? [] : await store.AllAccountsAsync().Select(account => account.Name).ToHashSetAsync();
        return [.. noted.Distinct().Where(note => !open.Contains(note.Account))];
    }

    /// <summary>Refuses an account in the place of such a one, unless it is that one.</summary>
    public async Task<Refusal?> CheckAsync(AccountNote opening)
    {
        var rivals = (await UnopenedAsync()).FindAll(lost => lost.Account == opening.Account || lost.IsAt(opening));
        return rivals is [var other, ..] && !rivals.Exists(lost => lost.Account == opening.Account && lost.IsAt(opening))
            ? new Refusal(RefusalCode.WalletConflict, WayBackOf(other))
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

    // Answers the stored end, which never parts the two lines of a payment.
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
                notes.AddRange(whole.Select(note => new StoredNote(NameOf(note), place, LedgerRecord.Of(place, note, serializer).Bytes)));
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
