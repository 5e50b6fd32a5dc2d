namespace VaultGrid.Client.Operations;

// Sweeps of deposits.
internal sealed partial class WalletClient
{
    public Task<Outcome<Page<SweepStatus>>> SweepAsync(string account, SweepOrder order, CancellationToken cancellationToken) =>
        transport.SendAsync(SweepOperations.SweepDeposits, (account, order), cancellationToken);

    public Task<Outcome<Page<SweepStatus>>> ListSweepsAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        transport.SendAsync(SweepOperations.ListSweeps, (account, page), cancellationToken);
}
