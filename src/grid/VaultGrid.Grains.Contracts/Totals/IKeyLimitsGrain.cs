namespace VaultGrid.Grains;

/// <summary>Knows what is spent of keys' totals (key <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.limits.grain.v1")]
public interface IKeyLimitsGrain : IGrainWithStringKey
{
    /// <summary>The keys that have totals.</summary>
    /// <param name="key">Only this one, whose holders are asked now. For all keys a recent survey will do.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("list")]
    Task<Answer<KeyLimitsReport>> ListAsync(Hash256? key, CancellationToken cancellationToken);
}
