namespace VaultGrid.Grains.Wallets;

/// <summary>An account's way to its ledger. Each method answers why it has to wait, or null.</summary>
internal interface ILedger
{
    /// <summary>Reads a majority, unless it has since the account's row was loaded.</summary>
    Task<Refusal?> CatchUpAsync();

    /// <summary>Reads a majority now, and takes in what the database lacks.</summary>
    Task<Refusal?> ReadMajorityAsync();

    /// <summary>Makes notes of what is stored firm. Refused too where the ledger has overruled that.</summary>
    Task<Refusal?> AppendAsync(IEnumerable<WalletNote> notes);
}

/// <summary>A deposit address shares the ledger of the account that gave it out.</summary>
internal sealed class ParentLedger(IGrainFactory grains, AccountState row) : ILedger
{
    public async Task<Refusal?> CatchUpAsync() => row.Replica.IsRead ? null : await ReadMajorityAsync();

    public async Task<Refusal?> ReadMajorityAsync()
    {
        var loaded = row.Replica;
        var refusal = (await grains.Account(row.Account.Parent!).ConfirmAsync(CancellationToken.None)).Refusal?.ToRefusal();
        if (refusal is null)
            loaded.IsRead = true;
        return refusal;
    }

    public Task<Refusal?> AppendAsync(IEnumerable<WalletNote> notes) => grains.AppendToLedgerAsync(row.Account, notes);
}
