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

    /// <summary>The payments of an account's deposit addresses.</summary>
    [Alias("address-payments")]
    Task<Answer<WalletPage<Payment>>> ListAddressPaymentsAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>What came to an account as gas, sweep or change. Pages may be short, or empty.</summary>
    [Alias("internal-transfers")]
    Task<Answer<WalletPage<Movement>>> ListInternalAsync(string account, string? after, int limit, CancellationToken cancellationToken);

    /// <summary>The prices of the account's key through time, oldest first.</summary>
    [Alias("prices")]
    Task<Answer<WalletPage<PricesInForce>>> ListPricesAsync(string account, string? after, int limit, CancellationToken cancellationToken);
}
