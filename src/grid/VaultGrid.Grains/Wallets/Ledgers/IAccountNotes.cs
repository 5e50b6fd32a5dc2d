namespace VaultGrid.Grains.Wallets;

/// <summary>An account's way to its ledger. Each method answers why it has to wait, or null.</summary>
internal interface IAccountNotes
{
    /// <summary>Reads a majority, unless it has since the account's row was loaded.</summary>
    Task<Refusal?> CatchUpAsync();

    /// <summary>Reads a majority now, and takes in what the database lacks.</summary>
    Task<Refusal?> ConfirmAsync();

    /// <summary>Makes notes of what is stored firm. Refused too where the ledger has overruled that.</summary>
    Task<Refusal?> NoteAsync(IEnumerable<WalletNote> notes);
}

/// <summary>A deposit address shares the ledger of the account that gave it out.</summary>
internal sealed class ParentsNotes(IGrainFactory grains, AccountLedger row) : IAccountNotes
{
    public async Task<Refusal?> CatchUpAsync() => row.Draft.IsRead ? null : await ConfirmAsync();

    public async Task<Refusal?> ConfirmAsync()
    {
        var loaded = row.Draft;
        var refusal = (await grains.Account(row.Account.Parent!).ConfirmAsync(CancellationToken.None)).Refusal?.ToRefusal();
        if (refusal is null)
            loaded.IsRead = true;
        return refusal;
    }

    public Task<Refusal?> NoteAsync(IEnumerable<WalletNote> notes) => grains.NoteAsync(row.Account, notes);
}
