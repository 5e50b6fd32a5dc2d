namespace VaultGrid.Chain.Bitcoin;

/// <summary>An unspent output of an account.</summary>
/// <param name="Outpoint">Which output.</param>
/// <param name="Amount">Its satoshi.</param>
/// <param name="Branch">0 for a receiving address, 1 for change.</param>
/// <param name="Index">Which address of that branch.</param>
/// <param name="Confirmations">Its block and those after it; 0 while it is in none.</param>
public sealed record Coin(Outpoint Outpoint, ulong Amount, uint Branch, uint Index, ulong Confirmations);
