namespace VaultGrid.Grains.Wallets;

/// <summary>A deposit address's hidden account has no ledger of its own, and uses that of the account that issued the address.</summary>
internal sealed class ParentLedger(IGrainFactory grains, AccountState row) : ILedger
{
    public Task<Refusal?> CatchUpAsync() => row.Replica.HasReplayed ? Task.FromResult<Refusal?>(null) : ReadMajorityAsync();

    public async Task<Refusal?> ReadMajorityAsync()
    {
        // An account that is reloaded from the database during the call gets a new log replica, which this read doesn't cover.
        var replica = row.Replica;
        var read = await grains.Account(row.Account.Parent!).ConfirmAsync(CancellationToken.None);
        if (read.Refusal is { } refusal)
            return refusal.ToRefusal();
        replica.MarkReplayed();
        return null;
    }

    public Task<Refusal?> AppendAsync(IEnumerable<WalletNote> entries) => grains.AppendToLedgerAsync(row.Account, entries);
}
