namespace VaultGrid.Client.Operations;

internal sealed partial class WalletClient
{
    public Task<Outcome<ReconciliationStatus>> ReconcileAsync(string account, CancellationToken cancellationToken) =>
        transport.SendAsync(ReconciliationOperations.ReconcileAccount, account, cancellationToken);

    public Task<Outcome<Page<ReconciliationStatus>>> ListReconciliationsAsync(
        string account,
        PageQuery page,
        CancellationToken cancellationToken
    ) => transport.SendAsync(ReconciliationOperations.ListReconciliations, (account, page), cancellationToken);
}
