using Orleans.Storage;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>Opens the accounts again whose ledgers the nodes have and the database doesn't know.</summary>
internal sealed class ForgottenAccounts(IGrainFactory grains, IWalletStore store, IGrainStorageSerializer serializer)
{
    /// <summary>Null where the ledger's account is open now, or never came about.</summary>
    public async Task<Refusal?> ReopenAsync(string ledger, IEnumerable<NodeId> holders)
    {
        if (await IsOpenAsync(ledger))
            return null;

        Refusal? unread = null;
        foreach (var node in holders)
        {
            var read = await grains.Enclave(node).AskAsync(new AppendLedgerCall(ledger, default, []), CancellationToken.None);
            if (
                !read.Is(out var page, out _)
                || page.Next != page.Notes.Aggregate(default(LedgerPosition), (at, one) => at.After(one.Span))
            )
                unread = new Refusal(RefusalCode.GridUnavailable, $"node {node} has the ledger {ledger}, and doesn't show it; try again");
            else if (OriginIn(page) is { } origin && origin.LedgerName() == ledger)
                return await AddAsync(origin);
        }

        return unread;
    }

    private WalletAccount? OriginIn(LedgerPage page) =>
        (
            page.Notes.Select(LedgerRecord.Parse).FirstOrDefault(one => one?.Kind == LedgerRecordKind.Note)?.ToNote(serializer) as TermNote
        )?.Origin;

    private async Task<Refusal?> AddAsync(WalletAccount origin)
    {
        await store.AddAsync(origin with { Ledger = new() { IsBehind = true } }, origin.Place());
        if (await IsOpenAsync(origin.LedgerName()))
            return null;
        var why = $"{AccountNote.Of(origin).Describe()}, and another account has its name or address by now: restore the database again";
        return new Refusal(RefusalCode.WalletConflict, why);
    }

    private async Task<bool> IsOpenAsync(string ledger) =>
        (await store.FindAccountAsync(AccountOrigin.AccountOf(ledger)!, CancellationToken.None))?.LedgerName() == ledger;
}
