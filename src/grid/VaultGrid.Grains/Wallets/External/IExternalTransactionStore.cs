namespace VaultGrid.Grains.Wallets;

/// <summary>The external transactions of all accounts: those that an account's key sent without the wallet.</summary>
public interface IExternalTransactionStore
{
    /// <summary>Stores external payouts. Each only moves forward: found, blocking an order, explained, adopted.</summary>
    Task PutAsync(string account, IEnumerable<Stranger> strangers);

    /// <summary>All payouts of a transaction, in order.</summary>
    Task<IReadOnlyList<Stranger>> FindAsync(string account, string hash);

    /// <summary>The unexplained external payouts to an address.</summary>
    Task<IReadOnlyList<Stranger>> ListPayingAsync(string account, string payee);

    /// <summary>The unexplained external payouts, in order of <see cref="Stranger.Place"/>.</summary>
    Task<IReadOnlyList<Stranger>> ListAsync(string account, string afterPlace, int limit);

    /// <summary>The unexplained external payouts that have blocked an order.</summary>
    Task<IReadOnlyList<Stranger>> ListHoldingAsync(string account, int limit);
}
