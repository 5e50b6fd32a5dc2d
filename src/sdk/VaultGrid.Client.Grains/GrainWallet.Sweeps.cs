namespace VaultGrid.Client.Grains;

// Sweeps of deposits.
internal sealed partial class GrainWallet
{
    private ISweepBridgeGrain Sweeps => grains.GetGrain<ISweepBridgeGrain>(IGridGrain.Key);

    public Task<Outcome<Page<SweepStatus>>> SweepAsync(string account, SweepOrder order, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(
            () => Sweeps.SweepAsync(account, Mapping.ToCommand(order, caller), cancellationToken),
            swept => Mapping.ToPage(swept, Mapping.ToStatus)
        );

    public Task<Outcome<Page<SweepStatus>>> ListSweepsAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        PageAsync(page, () => Sweeps.ListAsync(account, page.After, page.Limit, cancellationToken), Mapping.ToStatus);
}
