using Orleans.Storage;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>Opens the accounts again whose ledgers the nodes have and the database doesn't know.</summary>
internal sealed class ForgottenAccounts(IGrainFactory grains, IWalletStore store, IGrainStorageSerializer serializer)
{
    // Below every noted revision, so that the first sealed term replaces what one node alone has said.
    private const int Hearsay = -1;

    /// <summary>Null where the ledger's account is open now, or never came about.</summary>
    public async Task<Refusal?> ReopenAsync(string ledger, IEnumerable<NodeId> holders)
    {
        if (await IsOpenAsync(ledger))
            return null;

        Refusal? unread = null;
        var openings = new List<LedgerRecord>();
        foreach (var node in holders)
        {
            var read = await grains.Enclave(node).AskAsync(new AppendLedgerCall(ledger, default, []), CancellationToken.None);
            if (!read.Is(out var page, out _) || page.Next != default(LedgerPosition).Behind(page.Notes))
                unread = new Refusal(RefusalCode.GridUnavailable, $"node {node} has the ledger {ledger}, and doesn't show it; try again");
            else if (page.Notes.Select(LedgerSeals.Peek).FirstOrDefault(one => one?.Kind == LedgerRecordKind.Note) is { } opening)
            {
                if (openings.Exists(other => other.Bytes.Span.SequenceEqual(opening.Bytes.Span)) && OriginIn(opening, ledger) is { } agreed)
                    return await AddAsync(agreed);
                openings.Add(opening);
            }
        }

        return openings.Select(opening => OriginIn(opening, ledger)).OfType<WalletAccount>().FirstOrDefault() is { } origin
            ? await AddAsync(origin with { Revision = Hearsay })
            : unread;
    }

    private WalletAccount? OriginIn(LedgerRecord opening, string ledger)
    {
        try
        {
            return opening.ToNote(serializer) is TermNote { Origin: { } origin } && origin.LedgerName() == ledger ? origin.Origin() : null;
        }
        catch (Exception failure) when (!failure.MayPass())
        {
            // A node may show any bytes, and the other accounts must not wait for them.
            return null;
        }
    }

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
