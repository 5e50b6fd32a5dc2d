namespace VaultGrid.Grains;

/// <summary>The door to the wallet's sweeps (key: <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.bridge.sweeps.v1")]
public interface ISweepBridgeGrain : IGrainWithStringKey
{
    /// <inheritdoc cref="ISweepGrain.SweepAsync"/>
    [Alias("sweep")]
    Task<Answer<WalletPage<SweepReport>>> SweepAsync(string account, OrderSweeps order, CancellationToken cancellationToken);

    /// <summary>An account's sweeps, newest first.</summary>
    [Alias("list")]
    Task<Answer<WalletPage<SweepReport>>> ListAsync(string account, string? after, int limit, CancellationToken cancellationToken);
}
