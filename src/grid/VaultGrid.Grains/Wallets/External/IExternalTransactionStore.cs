namespace VaultGrid.Grains.Wallets;

/// <summary>The external transactions of all accounts: those that an account's key sent without the wallet.</summary>
public interface IExternalTransactionStore
{
    /// <summary>
    /// Stores transfers sent outside the wallet. A status only advances: found, blocking an order, resolved, assigned to an order.
    /// </summary>
    Task PutAsync(string account, IEnumerable<Stranger> strangers);

    /// <summary>All transfers in one external transaction, in order.</summary>
    Task<IReadOnlyList<Stranger>> FindAsync(string account, string hash);

    /// <summary>The transfers to an address that were sent outside the wallet, and that no operator has resolved yet.</summary>
    Task<IReadOnlyList<Stranger>> ListPayingAsync(string account, string payee);

    /// <summary>A page of the unresolved transfers sent outside the wallet, sorted by <see cref="Stranger.Place"/>.</summary>
    Task<IReadOnlyList<Stranger>> ListAsync(string account, string afterPlace, int limit);

    /// <summary>The unresolved transfers sent outside the wallet that block an order, because they may have paid it.</summary>
    Task<IReadOnlyList<Stranger>> ListHoldingAsync(string account, int limit);
}
