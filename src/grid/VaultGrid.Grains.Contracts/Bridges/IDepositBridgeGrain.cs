namespace VaultGrid.Grains;

/// <summary>The entrance to deposit addresses, deposits and the chains' watchers (key: <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.bridge.deposits.v1")]
public interface IDepositBridgeGrain : IGrainWithStringKey
{
    /// <summary>The address of each reference, in their order. Each is stored and watched when this answers.</summary>
    [Alias("issue")]
    Task<Answer<WalletPage<WatchedAddress>>> IssueAddressesAsync(
        string account,
        ImmutableArray<string> references,
        CancellationToken cancellationToken
    );

    /// <summary>An account's deposit addresses, in order of reference.</summary>
    [Alias("addresses")]
    Task<Answer<WalletPage<WatchedAddress>>> ListAddressesAsync(string account, DepositFilter filter, CancellationToken cancellationToken);

    /// <summary>An account's deposits, newest first.</summary>
    [Alias("deposits")]
    Task<Answer<WalletPage<Movement>>> ListDepositsAsync(string account, DepositFilter filter, CancellationToken cancellationToken);

    /// <summary>Whether an account is watched, and how far its chain's watcher has come.</summary>
    [Alias("status")]
    Task<Answer<WatchReport>> GetWatchAsync(string account, CancellationToken cancellationToken);

    /// <inheritdoc cref="IChainWatcherGrain.WatchAsync"/>
    [Alias("watch")]
    Task<Answer<WatchReport>> WatchAsync(string account, ulong? rescanFrom, CancellationToken cancellationToken);

    /// <inheritdoc cref="IChainWatcherGrain.ResumeAsync"/>
    [Alias("resume")]
    Task<Answer<WatchReport>> ResumeAsync(string account, CancellationToken cancellationToken);

    /// <inheritdoc cref="IChainWatcherGrain.GiveUpAsync"/>
    [Alias("give-up")]
    Task<Answer<WatchReport>> GiveUpAsync(string account, ulong through, CancellationToken cancellationToken);
}
