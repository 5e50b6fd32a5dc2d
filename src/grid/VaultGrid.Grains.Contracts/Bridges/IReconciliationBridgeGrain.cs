namespace VaultGrid.Grains;

/// <summary>The entrance to reconciliations (key: <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.bridge.reconciliations.v1")]
public interface IReconciliationBridgeGrain : IGrainWithStringKey
{
    /// <inheritdoc cref="IReconciliationGrain.BeginAsync"/>
    [Alias("begin")]
    Task<Answer<Reconciliation>> BeginAsync(string account, CancellationToken cancellationToken);

    /// <summary>An account's reconciliations, newest first.</summary>
    [Alias("list")]
    Task<Answer<WalletPage<Reconciliation>>> ListAsync(string account, string? after, int limit, CancellationToken cancellationToken);
}
