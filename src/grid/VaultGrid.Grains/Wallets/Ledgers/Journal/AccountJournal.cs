using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>An account's notes in the audit logs, where 0.4.0 wrote them, and where they go until most holders are upgraded.</summary>
internal sealed class AccountJournal(
    IGrainFactory grains,
    IWalletStore store,
    AccountState row,
    EntryApplier intake,
    IGrainStorageSerializer serializer,
    TimeProvider time
)
{
    private bool _isIntroduced;

    /// <summary>Takes in the lines that are new to the account's row.</summary>
    public async Task<Refusal?> TakeInAsync(LedgerReplica draft, bool acceptsLacks)
    {
        if ((await grains.Ledgers().IndexJournalAsync(CancellationToken.None)).Refusal is { } unread)
            return unread.ToRefusal();
        var isClosed = await IsClosedAsync();
        draft.State = draft.State with { AwaitsLines = !isClosed };
        return await ReadAsync(draft, lines => intake.TakeAsync(lines, draft, acceptsLacks));
    }

    /// <summary>True once the index has every node's lines.</summary>
    public async Task<bool> IsClosedAsync()
    {
        foreach (var cluster in await ClustersAsync())
        {
            if (await store.FindJournalEndAsync(cluster, CancellationToken.None) != JournalIndex.Closed)
                return false;
        }

        return true;
    }

    /// <summary>Hands out the indexed lines that are new to the account's row, in pages.</summary>
    public async Task<Refusal?> ReadAsync(LedgerReplica draft, Func<List<WalletNote>, Task<Refusal?>> take)
    {
        var name = JournalIndex.NameOf(row.Account.Name);
        foreach (var cluster in await ClustersAsync())
        {
            var taken = draft.State.Journals.FirstOrDefault(place => place.Term == cluster.Number) ?? new(cluster.Number, 0);
            while (
                await store.ListRecordsAsync(name, taken with { Number = taken.Number + 1 }, EntryTree.PageLength) is [.., var last] page
            )
            {
                if (await take([.. page.Select(record => record.ToNote(serializer))]) is { } refusal)
                    return refusal;
                draft.State = draft.State with { Journals = draft.State.Journals.Remove(taken).Add(last.Place) };
                taken = last.Place;
            }
        }

        return null;
    }

    /// <summary>Null where one of the nodes has the notes' lines.</summary>
    public async Task<Refusal?> WriteAsync(ImmutableArray<NodeId> nodes, List<WalletNote> notes)
    {
        if (nodes.IsEmpty)
            return LedgerRefusals.Stale;
        WalletNote[] introduction = _isIntroduced ? [] : [AccountNote.Of(row.Account)];
        var payments = notes.OfType<PayoutNote>().SelectMany(note => note.Payments, (_, payment) => payment.ToNote());
        var refusal = await new JournalWriter(grains, time).WriteAsync(
            [.. nodes],
            [.. introduction, .. notes.OfType<AddressNote>(), .. payments]
        );
        _isIntroduced |= refusal is null;
        return refusal;
    }

    private async Task<IEnumerable<ClusterId>> ClustersAsync() =>
        (await grains.AttachedAsync()).Nodes.Select(node => node.Cluster).Distinct();
}
