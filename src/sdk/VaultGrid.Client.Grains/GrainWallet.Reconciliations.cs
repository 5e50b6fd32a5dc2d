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

    public Task<Outcome<Page<PaymentStatus>>> ListAddressPaymentsAsync(
        string account,
        PageQuery page,
        CancellationToken cancellationToken
    ) =>
        PageAsync(
            page,
            () => Reconciliations.ListAddressPaymentsAsync(account, page.After, page.Limit, cancellationToken),
            Mapping.ToStatus
        );

    public Task<Outcome<Page<DepositStatus>>> ListInternalTransfersAsync(
        string account,
        PageQuery page,
        CancellationToken cancellationToken
    ) =>
        PageAsync(
            page,
            () => Reconciliations.ListInternalAsync(account, page.After, page.Limit, cancellationToken),
            DepositMapping.ToStatus
        );

    public Task<Outcome<Page<PricePeriod>>> ListPricesAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        PageAsync(
            page,
            () => Reconciliations.ListPricesAsync(account, page.After, page.Limit, cancellationToken),
            period => new PricePeriod(period.Prices, period.Until)
        );
}
