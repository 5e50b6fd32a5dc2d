namespace VaultGrid.Grains;

/// <summary>Compares the books of one account (key: its name) with the chain.</summary>
[Alias("vg.wallet.reconciler.v1")]
public interface IReconciliationGrain : IGrainWithStringKey
{
    /// <summary>Begins a reconciliation, or joins the one under way.</summary>
    [Alias("begin")]
    Task<Answer<Reconciliation>> BeginAsync(CancellationToken cancellationToken);

    /// <summary>Goes on with the one under way. Begins one unless the last has begun at <paramref name="due"/> or later.</summary>
    [Alias("wake")]
    Task WakeAsync(DateTimeOffset due, CancellationToken cancellationToken);
}
