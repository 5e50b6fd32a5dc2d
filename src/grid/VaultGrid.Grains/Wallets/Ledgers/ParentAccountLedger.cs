namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The internal account that sweeps a deposit address has no ledger of its own, and uses that of the account that issued the address.
/// </summary>
internal sealed class ParentAccountLedger(IGrainFactory grains, AccountState row) : ILedger
{
    public Task<Refusal?> CatchUpAsync() => row.Replica.HasReplayed ? Task.FromResult<Refusal?>(null) : ReadMajorityAsync();

    public async Task<Refusal?> ReadMajorityAsync()
    {
        // Capture the log replica first: if the account is reloaded during the quorum read, its new replica must not count as caught up.
        var replica = row.Replica;
        var read = await grains.Account(row.Account.Parent!).ConfirmAsync(CancellationToken.None);
        if (read.Refusal is { } refusal)
            return refusal.ToRefusal();
        replica.MarkReplayed();
        return null;
    }

    public Task<Refusal?> AppendAsync(IEnumerable<WalletNote> entries) => grains.AppendToLedgerAsync(row.Account, entries);

    // Nobody has to repeat a sweep that the database has lost.
    public Task<Refusal?> CheckpointAsync(long payment) => Task.FromResult<Refusal?>(null);
}
