namespace VaultGrid.Grains.Wallets;

/// <summary>The strangers of all accounts.</summary>
public interface IExternalTransactionStore
{
    /// <summary>Stores strangers. One only moves forward: from found, to holding an order, to explained, to adopted.</summary>
    Task PutAsync(string account, IEnumerable<Stranger> strangers);

    /// <summary>All payouts of a transaction, in order.</summary>
    Task<IReadOnlyList<Stranger>> FindAsync(string account, string hash);

    /// <summary>The unexplained ones that paid an address.</summary>
    Task<IReadOnlyList<Stranger>> ListPayingAsync(string account, string payee);

    /// <summary>The unexplained ones, in order of <see cref="Stranger.Place"/>.</summary>
    Task<IReadOnlyList<Stranger>> ListAsync(string account, string afterPlace, int limit);

    /// <summary>Unexplained ones that have held an order back.</summary>
    Task<IReadOnlyList<Stranger>> ListHoldingAsync(string account, int limit);
}
