namespace VaultGrid.Grains;

/// <summary>
/// The sweeps of one account (key: its name). It acts only when a sweeper calls, since only that can have anything signed.
/// </summary>
[Alias("vg.wallet.sweeps.v1")]
public interface ISweepGrain : IGrainWithStringKey
{
    /// <summary>Takes the sweeps under way a step further, and begins those that a page of deposits is worth. It may be repeated.</summary>
    [Alias("sweep")]
    Task<Answer<WalletPage<SweepReport>>> SweepAsync(OrderSweeps order, CancellationToken cancellationToken);
}
