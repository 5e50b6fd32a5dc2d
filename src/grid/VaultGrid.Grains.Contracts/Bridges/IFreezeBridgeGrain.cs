namespace VaultGrid.Grains;

/// <summary>The entrance for freezes (key <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.freezes.bridge.v1")]
public interface IFreezeBridgeGrain : IGrainWithStringKey
{
    /// <inheritdoc cref="IFreezesGrain.FreezeAsync"/>
    [Alias("freeze")]
    Task<Answer<FreezeReports>> FreezeAsync(ClusterId cluster, GivenFreeze freeze, CancellationToken cancellationToken);

    /// <summary>The keys of a name, or the key of a hash. No holder is waited for.</summary>
    [Alias("find")]
    Task<Answer<FreezableKeys>> FindAsync(string nameOrHash, CancellationToken cancellationToken);

    /// <summary>A key's freezes, its holders asked now.</summary>
    [Alias("get")]
    Task<Answer<FreezeReports>> GetAsync(Hash256 key, CancellationToken cancellationToken);
}
