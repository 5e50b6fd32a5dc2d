namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The ledger's access to an account's deposit addresses and decided deposits in the database: to copy, check and restore them.
/// </summary>
internal interface IDepositReplay
{
    /// <summary>A ledger entry for each deposit address in the database.</summary>
    IAsyncEnumerable<AddressNote> ListAddressesAsync();

    /// <summary>A ledger entry for each frozen deposit in the database.</summary>
    Task<IEnumerable<FreezeNote>> ListFrozenDepositsAsync();

    /// <summary>A ledger entry for each of these customer references that has an address in the database.</summary>
    Task<IEnumerable<AddressNote>> FindAddressesAsync(IEnumerable<string> references);

    /// <summary>Records that the ledger has these addresses, so that they may be given to callers.</summary>
    Task MarkAddressesInLedgerAsync(IReadOnlyList<AddressNote> entries);

    /// <summary>The first block in which one of these addresses could be paid but was not watched; null if there is none.</summary>
    Task<ulong?> FirstUnwatchedBlockAsync(IReadOnlyList<AddressNote> entries);

    Task<List<AddressNote>> FindLostAddressesAsync(IReadOnlyList<AddressNote> entries);

    /// <summary>Derives and stores the deposit addresses that the database has lost, and returns how many were added.</summary>
    Task<Outcome<int>> RestoreAddressesAsync(IReadOnlyList<AddressNote> missing);

    /// <summary>Opens the hidden account that sweeps the deposit address with this derivation index, unless it exists.</summary>
    Task<Refusal?> ReopenSweepAccountAsync(uint index);

    /// <summary>The deposits on which a decision is newer in the ledger entries than in the database.</summary>
    Task<List<Movement>> FindLostDecisionsAsync(IEnumerable<WalletNote> entries);

    Task<Refusal?> RestoreDecisionsAsync(List<Movement> missing);

    /// <summary>Gives the deposit addresses their derivation paths under the account's new key.</summary>
    Task UpdateDerivationPathsAsync();

    /// <summary>Has the chain's watcher look for the account's deposits again, from this block on.</summary>
    Task<Refusal?> RescanAsync(ulong block);
}
