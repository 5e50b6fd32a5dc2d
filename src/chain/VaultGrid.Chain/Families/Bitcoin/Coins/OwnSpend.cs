namespace VaultGrid.Chain.Bitcoin;

/// <summary>A transaction that the caller has signed for an account, and that isn't final.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Transaction">The transaction; null where the caller has only the id.</param>
/// <param name="IsMined">True where it was seen in a block, which spares questions about its inputs.</param>
public sealed record OwnSpend(TransactionId Id, BitcoinTransaction? Transaction, bool IsMined = false);
