namespace VaultGrid.Chain.Bitcoin;

/// <summary>Where a transaction stands.</summary>
/// <param name="Stage">How far it has come.</param>
/// <param name="Confirmations">Its block and those after it; where it is conflicted, those of the transaction that won.</param>
/// <param name="BlockNumber">Its block's height, while it is in one.</param>
/// <param name="BlockHash">That block's hash.</param>
public sealed record BitcoinStatus(TransactionStage Stage, ulong Confirmations = 0, ulong? BlockNumber = null, string? BlockHash = null);
