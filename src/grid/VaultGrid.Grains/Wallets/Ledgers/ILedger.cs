namespace VaultGrid.Grains.Wallets;

/// <summary>An account's replicated log, as payments use it. Each method returns null on success, or why the account must wait.</summary>
internal interface ILedger
{
    /// <summary>Replays the ledger, unless that was done since the account was loaded from the database.</summary>
    Task<Refusal?> CatchUpAsync();

    /// <summary>Reads a majority of the log's nodes now, and applies the committed entries that the database lacks.</summary>
    Task<Refusal?> ReadMajorityAsync();

    /// <summary>
    /// Commits ledger entries for changes already in the database. Refused if newer ledger entries have since overwritten those changes.
    /// </summary>
    Task<Refusal?> AppendAsync(IEnumerable<WalletNote> entries);

    /// <summary>Makes the loss of the orders up to this payment number noticeable, though the ledger has no unsigned order.</summary>
    Task<Refusal?> CheckpointAsync(long payment);
}
