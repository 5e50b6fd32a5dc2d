namespace VaultGrid.Client.Grains;

internal sealed partial class GrainWallet
{
    private IReconciliationBridgeGrain Reconciliations => grains.GetGrain<IReconciliationBridgeGrain>(IGridGrain.Key);

    public Task<Outcome<ReconciliationStatus>> ReconcileAsync(string account, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Reconciliations.BeginAsync(account, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<Page<ReconciliationStatus>>> ListReconciliationsAsync(
        string account,
        PageQuery page,
        CancellationToken cancellationToken
    ) => PageAsync(page, () => Reconciliations.ListAsync(account, page.After, page.Limit, cancellationToken), Mapping.ToStatus);
}
