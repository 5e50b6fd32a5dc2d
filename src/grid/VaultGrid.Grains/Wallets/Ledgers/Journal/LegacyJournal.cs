using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account's legacy journal: lines in the enclaves' audit logs, as 0.4.0 wrote them. Used until most of the account's nodes support
/// ledgers.
/// </summary>
internal sealed class LegacyJournal(
    IGrainFactory grains,
    IWalletStore store,
    AccountState row,
    LedgerEntryApplier applier,
    IGrainStorageSerializer serializer,
    TimeProvider time
)
{
    private bool _hasAccountLine;

    /// <summary>Applies the legacy journal's lines that the account has not read yet.</summary>
    public async Task<Refusal?> ReplayAsync(LedgerReplica replica, bool acceptsLoss)
    {
        if ((await grains.Ledgers().IndexJournalAsync(CancellationToken.None)).Refusal is { } indexFailure)
            return indexFailure.ToRefusal();
        var isComplete = await IsFullyIndexedAsync();
        replica.MarkLegacyJournalRead(isComplete);
        return await ReadAsync(replica, lines => applier.ApplyAsync(lines, replica, acceptsLoss));
    }

    /// <summary>True once every node's legacy journal is indexed in the database.</summary>
    public async Task<bool> IsFullyIndexedAsync()
    {
        foreach (var cluster in await ListEnclaveClustersAsync())
        {
            if (await store.FindJournalEndAsync(cluster, CancellationToken.None) != JournalIndex.Closed)
                return false;
        }

        return true;
    }

    /// <summary>Passes the account's unread legacy journal lines to a callback page by page, and advances the read position.</summary>
    public async Task<Refusal?> ReadAsync(LedgerReplica replica, Func<List<WalletNote>, Task<Refusal?>> apply)
    {
        var name = JournalIndex.NameOf(row.Account.Name);
        foreach (var cluster in await ListEnclaveClustersAsync())
        {
            var read = replica.State.Journals.FirstOrDefault(place => place.Term == cluster.Number) ?? new(cluster.Number, 0);
            while (
                await store.ListRecordsAsync(name, read with { Number = read.Number + 1 }, LogEntryTree.PageLength) is [.., var last] page
            )
            {
                if (await apply([.. page.Select(record => record.ToEntry(serializer))]) is { } refusal)
                    return refusal;
                replica.AdvanceLegacyJournalCursor(read, last.Place);
                read = last.Place;
            }
        }

        return null;
    }

    /// <summary>Writes entries to the legacy journal. Returns null once at least one node has stored them.</summary>
    public async Task<Refusal?> WriteAsync(ImmutableArray<NodeId> nodes, List<WalletNote> entries)
    {
        if (nodes.IsEmpty)
            return LedgerRefusals.Stale;
        WalletNote[] accountLine = _hasAccountLine ? [] : [AccountNote.Of(row.Account)];
        var payments = entries.OfType<PayoutNote>().SelectMany(entry => entry.Payments, (_, payment) => payment.ToJournalLine());
        var refusal = await new JournalWriter(grains, time).WriteAsync(
            [.. nodes],
            [.. accountLine, .. entries.OfType<AddressNote>(), .. payments]
        );
        _hasAccountLine |= refusal is null;
        return refusal;
    }

    private async Task<IEnumerable<ClusterId>> ListEnclaveClustersAsync() =>
        (await grains.AttachedAsync()).Nodes.Select(node => node.Cluster).Distinct();
}
