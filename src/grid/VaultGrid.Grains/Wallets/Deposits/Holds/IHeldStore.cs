namespace VaultGrid.Grains.Wallets;

/// <summary>The books of what screening holds. Anybody can add to that, so payments and sweeps read sums.</summary>
public interface IHeldStore
{
    /// <summary>The sums at some places, with every change that was committed before this call.</summary>
    Task<IReadOnlyList<HeldPlace>> SumAsync(string chain, IEnumerable<string> places, CancellationToken cancellationToken);

    /// <summary>The outpoints of an account's held coins.</summary>
    Task<IReadOnlyList<string>> ListCoinsAsync(string account, CancellationToken cancellationToken);

    /// <summary>The held deposits of an account's sweeps under way.</summary>
    Task<IReadOnlyList<Movement>> ListInSweepsAsync(string account, CancellationToken cancellationToken);

    /// <summary>The trails from one deposit address or from all, where anything has left since a frozen deposit came.</summary>
    /// <remarks>It knows the freezes that <see cref="SumAsync"/> has counted.</remarks>
    Task<IReadOnlyList<FrozenTrail>> TraceAsync(string chain, string? address, CancellationToken cancellationToken);

    /// <summary>The ids of the held deposits whose returns these accounts have ordered.</summary>
    Task<IReadOnlyList<string>> ListReturningAsync(IEnumerable<string> payers, CancellationToken cancellationToken);

    /// <summary>The sweep that has taken a deposit, if one has.</summary>
    Task<Sweep?> FindSweepAsync(Movement deposit, CancellationToken cancellationToken);

    /// <summary>Keeps the deposits of <see cref="FreezeNote"/>s for their watcher, each in its highest revision.</summary>
    Task AddNotedAsync(IEnumerable<Movement> deposits);

    /// <summary>Those with these ids.</summary>
    Task<IReadOnlyList<Movement>> FindNotedAsync(IEnumerable<string> ids, CancellationToken cancellationToken);
}
