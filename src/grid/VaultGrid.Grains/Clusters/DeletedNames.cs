namespace VaultGrid.Grains.Clusters;

/// <summary>Names of a cluster's keys that were seen to be deleted: enclaves give none of them out again.</summary>
[GenerateSerializer, Alias("vg.cluster.deleted.v1")]
internal sealed record DeletedNames
{
    /// <summary>The names, the oldest first.</summary>
    [Id(0)]
    public ImmutableArray<KeyId> Names { get; init; } = [];
}
