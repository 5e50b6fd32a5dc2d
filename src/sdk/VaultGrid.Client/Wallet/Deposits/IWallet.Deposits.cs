namespace VaultGrid.Client;

// Deposit addresses and deposits (docs/build/deposits.md).
public partial interface IWallet
{
    /// <summary>
    /// The deposit address of each customer, in the order's order: the same one each time, and watched when this answers. This is the
    /// grid's word; <see cref="DepositAddresses"/> verifies it.
    /// </summary>
    Task<Outcome<Page<DepositAddress>>> IssueAddressesAsync(string account, AddressOrder order, CancellationToken cancellationToken) =>
        NoDeposits<Page<DepositAddress>>();

    /// <summary>The deposit addresses that an account has given out, by page in order of reference.</summary>
    Task<Outcome<Page<DepositAddress>>> ListAddressesAsync(string account, AddressQuery query, CancellationToken cancellationToken) =>
        NoDeposits<Page<DepositAddress>>();

    /// <summary>An account's deposits by page, newest first. One that isn't watched has none.</summary>
    Task<Outcome<Page<DepositStatus>>> ListDepositsAsync(string account, DepositQuery query, CancellationToken cancellationToken) =>
        NoDeposits<Page<DepositStatus>>();

    /// <summary>Whether an account is watched, and how far its chain's watcher has come.</summary>
    Task<Outcome<WatchStatus>> GetWatchAsync(string account, CancellationToken cancellationToken) => NoDeposits<WatchStatus>();

    /// <summary>Has an account's deposits recorded from now on, and earlier blocks read again if the order says so.</summary>
    Task<Outcome<WatchStatus>> WatchAsync(string account, WatchOrder order, CancellationToken cancellationToken) =>
        NoDeposits<WatchStatus>();

    /// <summary>Accepts the chain that the nodes have now and ends the <see cref="WatchStatus.Alarm"/>, for all accounts on it.</summary>
    Task<Outcome<WatchStatus>> ResumeWatchAsync(string account, CancellationToken cancellationToken) => NoDeposits<WatchStatus>();

    /// <summary>Takes overdue final blocks off the list of <see cref="WatchStatus.Unread"/> ones, for all accounts on the chain.</summary>
    Task<Outcome<WatchStatus>> GiveUpBlocksAsync(string account, GiveUpOrder order, CancellationToken cancellationToken) =>
        NoDeposits<WatchStatus>();

    private static Task<Outcome<T>> NoDeposits<T>()
        where T : notnull =>
        Task.FromResult<Outcome<T>>(new Refusal(RefusalCode.InputUnsupported, "this implementation of IWallet knows no deposits"));
}
