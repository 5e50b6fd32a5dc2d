using Orleans.Storage;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reopens accounts that the database has lost, from the first entries of their ledgers.</summary>
internal sealed class ForgottenAccounts(IGrainFactory grains, IWalletStore store, IGrainStorageSerializer serializer)
{
    // Lower than any real revision, so that the replay overwrites an account definition that only one node has shown.
    private const int UnconfirmedRevision = -1;

    /// <summary>Returns null if the ledger's account is open now, or if the ledger never got a valid first entry.</summary>
    public async Task<Refusal?> ReopenAsync(string ledger, IEnumerable<NodeId> holders)
    {
        if (await IsOpenAsync(ledger))
            return null;

        Refusal? readFailure = null;
        var firstEntries = new List<LedgerRecord>();
        foreach (var node in holders)
        {
            var read = await grains.Enclave(node).AskAsync(new AppendLedgerCall(ledger, default, []), CancellationToken.None);
            if (!read.Is(out var page, out _) || page.Next != default(LedgerPosition).Behind(page.Notes))
                readFailure = LedgerRefusals.DatabaseBehindLedger($"node {node} has the ledger {ledger}, and doesn't show it; try again");
            else if (
                page.Notes.Select(LedgerMacs.ParseWithoutVerifying).FirstOrDefault(one => one?.Kind == LedgerRecordKind.Entry) is { } first
            )
            {
                if (firstEntries.Exists(other => other.Bytes.Span.SequenceEqual(first.Bytes.Span)) && OriginIn(first, ledger) is { } agreed)
                    return await AddAsync(agreed);
                firstEntries.Add(first);
            }
        }

        if (firstEntries.Select(first => OriginIn(first, ledger)).OfType<WalletAccount>().FirstOrDefault() is not { } origin)
            return readFailure;
        return await AddAsync(origin with { Revision = UnconfirmedRevision });
    }

    private WalletAccount? OriginIn(LedgerRecord first, string ledger)
    {
        try
        {
            return first.ToEntry(serializer) is TermNote { Origin: { } origin } && origin.LedgerName() == ledger ? origin.Origin() : null;
        }
        catch (Exception failure) when (!failure.MayPass())
        {
            // A hostile node can return any bytes. An undecodable entry must not block the other accounts.
            return null;
        }
    }

    private async Task<Refusal?> AddAsync(WalletAccount origin)
    {
        await store.AddAsync(origin with { Ledger = LedgerReplica.AwaitingReplay }, origin.Place());
        if (await IsOpenAsync(origin.LedgerName()))
            return null;
        var why = $"{AccountNote.Of(origin).Describe()}, and another account has its name or address by now: restore the database again";
        return new Refusal(RefusalCode.WalletConflict, why);
    }

    private async Task<bool> IsOpenAsync(string ledger) =>
        (await store.FindAccountAsync(AccountOrigin.AccountOf(ledger)!, CancellationToken.None))?.LedgerName() == ledger;
}
