using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>An account's notes in the audit logs, where 0.4.0 wrote them, and where they go until most holders are upgraded.</summary>
internal sealed class AccountJournal(
    IGrainFactory grains,
    IWalletStore store,
    AccountLedger row,
    NoteIntake intake,
    IGrainStorageSerializer serializer,
    TimeProvider time
)
{
    private bool _isIntroduced;

    /// <summary>Takes in the lines that are new to the account's row.</summary>
    public async Task<Refusal?> TakeInAsync(LedgerDraft draft, bool acceptsLacks)
    {
        if ((await grains.Ledgers().IndexJournalAsync(CancellationToken.None)).Refusal is { } unread)
            return unread.ToRefusal();
        var name = JournalIndex.NameOf(row.Account.Name);
        foreach (var cluster in (await grains.AttachedAsync()).Nodes.Select(node => node.Cluster).Distinct())
        {
            var taken = draft.State.Journals.FirstOrDefault(place => place.Term == cluster.Number) ?? new(cluster.Number, 0);
            while (await store.ListRecordsAsync(name, taken with { Number = taken.Number + 1 }, NoteTree.PageLength) is [.., var last] page)
            {
                if (await intake.TakeAsync(page.Select(record => record.ToNote(serializer)), draft, acceptsLacks) is { } refusal)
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
            return LedgerWords.Overtaken;
        WalletNote[] introduction = _isIntroduced ? [] : [AccountNote.Of(row.Account)];
        var payments = notes.OfType<PayoutNote>().SelectMany(note => note.Payments, (_, payment) => payment.ToNote());
        var refusal = await new NoteWriter(grains, time).WriteAsync(
            [.. nodes],
            [.. introduction, .. notes.OfType<AddressNote>(), .. payments]
        );
        _isIntroduced |= refusal is null;
        return refusal;
    }
}
