namespace VaultGrid.Chain.Bitcoin;

/// <summary>What an account held after a block.</summary>
/// <param name="Amount">The satoshi of its unspent outputs.</param>
/// <param name="BlockNumber">The block's height.</param>
/// <param name="BlockHash">The block's hash, as explorers write it.</param>
public sealed record BitcoinHoldings(ulong Amount, ulong BlockNumber, string BlockHash);
