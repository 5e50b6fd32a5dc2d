namespace VaultGrid.Chain.Bitcoin;

/// <summary>A transaction that spends coins of an account.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Fee">Its fee in satoshi, as far as the account's own inputs show it.</param>
public sealed record AccountSpend(TransactionId Id, ulong Fee);
