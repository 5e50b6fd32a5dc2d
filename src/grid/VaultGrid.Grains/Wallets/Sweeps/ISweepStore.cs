namespace VaultGrid.Grains.Wallets;

/// <summary>Sweeps, and the queue of final deposits that belong to none.</summary>
public interface ISweepStore
{
    /// <summary>Adds a sweep and takes its deposits from the queue. False where another sweep has taken its number.</summary>
    Task<bool> AddAsync(Sweep sweep);

    /// <summary>Stores a sweep's change, unless it has ended. One that fails gives its deposits back to the queue.</summary>
    Task ChangeAsync(Sweep sweep);

    /// <summary>The queue's deposits after a place, in order of address and then of number.</summary>
    Task<IReadOnlyList<Movement>> ListQueuedAsync(string account, QueuePlace after, int limit, CancellationToken cancellationToken);

    /// <summary>The deposits of a sweep.</summary>
    Task<IReadOnlyList<Movement>> ListDepositsAsync(Sweep sweep, CancellationToken cancellationToken);

    /// <summary>An account's sweeps below a number, newest first.</summary>
    Task<IReadOnlyList<Sweep>> ListAsync(string account, long below, int limit, CancellationToken cancellationToken);

    /// <summary>An account's sweeps that have not ended, oldest first.</summary>
    Task<IReadOnlyList<Sweep>> ListUnderWayAsync(string account, CancellationToken cancellationToken);

    /// <summary>The newest sweep of a <see cref="Sweep.Place"/>.</summary>
    Task<Sweep?> FindLastAsync(string account, string place, CancellationToken cancellationToken);
}
