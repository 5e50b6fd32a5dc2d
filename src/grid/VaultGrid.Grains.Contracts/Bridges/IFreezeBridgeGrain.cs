namespace VaultGrid.Grains;

/// <summary>The entrance for freezes (key <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.freezes.bridge.v1")]
public interface IFreezeBridgeGrain : IGrainWithStringKey
{
    /// <inheritdoc cref="IFreezesGrain.FreezeAsync"/>
    [Alias("freeze")]
    Task<Answer<FreezeReports>> FreezeAsync(ClusterId cluster, GivenFreeze freeze, CancellationToken cancellationToken);

    /// <summary>A key's freezes, its holders asked now.</summary>
    [Alias("get")]
    Task<Answer<FreezeReports>> GetAsync(Hash256 key, CancellationToken cancellationToken);
}
