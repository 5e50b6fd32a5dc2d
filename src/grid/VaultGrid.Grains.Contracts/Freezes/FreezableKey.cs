namespace VaultGrid.Grains;

/// <summary>What it takes to freeze a key, as the silo has stored it.</summary>
/// <param name="Key">The hash of its birth record.</param>
/// <param name="KeyId">Its name.</param>
/// <param name="Clusters">The clusters that hold it.</param>
/// <param name="PolicyDocument">Its policy.</param>
[GenerateSerializer, Immutable, Alias("vg.freezes.key.v1")]
public sealed record FreezableKey(
    [property: Id(0)] Hash256 Key,
    [property: Id(1)] KeyId KeyId,
    [property: Id(2)] ImmutableArray<ClusterId> Clusters,
    [property: Id(3)] ReadOnlyMemory<byte> PolicyDocument
)
{
    /// <summary>Its freezes, without their holders.</summary>
    [Id(4)]
    public ImmutableArray<FreezeReport> Freezes { get; init; } = [];
}

/// <summary>The keys of a name, or the key of a hash.</summary>
/// <param name="All">Each once.</param>
[GenerateSerializer, Immutable, Alias("vg.freezes.keys.v1")]
public sealed record FreezableKeys([property: Id(0)] ImmutableArray<FreezableKey> All);
