namespace VaultGrid.Client.Operations;

internal sealed partial class WalletClient
{
    public Task<Outcome<Page<DepositAddress>>> IssueAddressesAsync(
        string account,
        AddressOrder order,
        CancellationToken cancellationToken
    ) => transport.SendAsync(DepositOperations.IssueDepositAddresses, (account, order), cancellationToken);

    public Task<Outcome<Page<DepositAddress>>> ListAddressesAsync(
        string account,
        AddressQuery query,
        CancellationToken cancellationToken
    ) => transport.SendAsync(DepositOperations.ListDepositAddresses, (account, query), cancellationToken);

    public Task<Outcome<Page<DepositStatus>>> ListDepositsAsync(string account, DepositQuery query, CancellationToken cancellationToken) =>
        transport.SendAsync(DepositOperations.ListDeposits, (account, query), cancellationToken);

    public Task<Outcome<WatchStatus>> GetWatchAsync(string account, CancellationToken cancellationToken) =>
        transport.SendAsync(DepositOperations.GetWatch, account, cancellationToken);

    public Task<Outcome<WatchStatus>> WatchAsync(string account, WatchOrder order, CancellationToken cancellationToken) =>
        transport.SendAsync(DepositOperations.WatchAccount, (account, order), cancellationToken);

    public Task<Outcome<WatchStatus>> ResumeWatchAsync(string account, CancellationToken cancellationToken) =>
        transport.SendAsync(DepositOperations.ResumeWatch, account, cancellationToken);
}
