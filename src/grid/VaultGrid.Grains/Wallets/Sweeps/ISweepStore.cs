using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Sweeps, and the queue of final deposits that belong to none.</summary>
public interface ISweepStore
{
    /// <summary>Adds a sweep with its payer, and takes its deposits from the queue. False where its number is taken.</summary>
    Task<bool> AddAsync(Sweep sweep, DepositPayer? payer = null);

    /// <summary>Stores a sweep's change, unless it has ended. One that fails gives its deposits back to the queue.</summary>
    Task ChangeAsync(Sweep sweep);

    /// <summary>
    /// The queue's deposits after a place, in order of address and then of number. It leaves out an address that has only dust and other
    /// assets, and what screening holds: a coin, or else its whole address.
    /// </summary>
    /// <param name="account">The account.</param>
    /// <param name="bars">By the contract of each swept asset, the least that is no dust. The coin's contract is the empty text.</param>
    /// <param name="after">The place.</param>
    /// <param name="limit">The most deposits.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    Task<IReadOnlyList<Movement>> ListQueuedAsync(
        string account,
        IReadOnlyDictionary<string, UInt256> bars,
        QueuePlace after,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>Notes deposits as dust, each with the sum of those that a sweep would take with it.</summary>
    Task NoteDustAsync(IReadOnlyList<(string Deposit, UInt256 Pile)> dust);

    /// <summary>The deposits of a sweep.</summary>
    Task<IReadOnlyList<Movement>> ListDepositsAsync(Sweep sweep, CancellationToken cancellationToken);

    /// <summary>An account's sweeps below a number, newest first.</summary>
    Task<IReadOnlyList<Sweep>> ListAsync(string account, long below, int limit, CancellationToken cancellationToken);

    /// <summary>An account's sweeps that have not ended, oldest first.</summary>
    Task<IReadOnlyList<Sweep>> ListUnderWayAsync(string account, CancellationToken cancellationToken);

    /// <summary>The oldest sweep of each account that has not ended.</summary>
    Task<IReadOnlyList<Sweep>> ListOldestAsync(CancellationToken cancellationToken);

    /// <summary>Of each account that has swept, and each asset: the oldest queued deposit that no pass has found too small.</summary>
    Task<IReadOnlyList<Movement>> ListNextAsync(CancellationToken cancellationToken);

    /// <summary>The newest sweep of a <see cref="Sweep.Place"/>.</summary>
    Task<Sweep?> FindLastAsync(string account, string place, CancellationToken cancellationToken);
}
