using VaultGrid.Grains.Authorities;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Safety;

/// <summary>The nodes of this grid, and the keys that its catalogue lists.</summary>
/// <param name="Nodes">Every attached node.</param>
/// <param name="Shared">The shared keys, deleted ones too.</param>
/// <param name="OfClusters">All other keys, with each cluster that lists them.</param>
/// <param name="Trusted">The authorities; null where none were published.</param>
internal sealed record GridInventory(
    IReadOnlyDictionary<NodeId, NodeReport> Nodes,
    IReadOnlyDictionary<Hash256, SharedKeyEntry> Shared,
    ILookup<Hash256, (ClusterId Cluster, ClusterKey Key)> OfClusters,
    TrustedAuthorities? Trusted
)
{
    private const int All = int.MaxValue - 1;

    /// <summary>What the nodes report of each key.</summary>
    public ILookup<Hash256, HeldKeyReport> Held { get; } = Nodes.Values.SelectMany(node => node.Keys).ToLookup(key => key.Key);

    public static async Task<GridInventory> TakeAsync(
        IGrainFactory grains,
        AuthoritiesView authorities,
        bool isFresh,
        CancellationToken cancellationToken
    )
    {
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var clusters = await Task.WhenAll(attached.Nodes.Select(node => node.Cluster).Distinct().Select(AskAsync));
        var listed = await grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, null, All, cancellationToken);
        var shared = listed.Keys.DistinctBy(entry => entry.Key).ToDictionary(entry => entry.Key);
        return new(
            clusters.SelectMany(cluster => cluster.Nodes).ToDictionary(node => node.Node),
            shared,
            clusters
                .SelectMany(cluster => cluster.Keys, (cluster, key) => (Cluster: cluster.Id, Key: key))
                .Where(entry => !shared.ContainsKey(entry.Key.Key))
                .ToLookup(entry => entry.Key.Key),
            await authorities.GetAsync(grains, isFresh, cancellationToken)
        );

        // Only a listing without a mark has the cluster ask its nodes, and every name comes after the empty mark.
        async Task<(ClusterId Id, ImmutableArray<NodeReport> Nodes, ImmutableArray<ClusterKey> Keys)> AskAsync(ClusterId id)
        {
            var cluster = grains.GetGrain<IClusterGrain>(id.ToString());
            var keys = await cluster.ListKeysAsync(isFresh ? null : "", All, cancellationToken);
            return (id, (await cluster.GetNodesAsync(cancellationToken)).Nodes, keys.Keys);
        }
    }

    public bool Has(Hash256 key) => Shared.ContainsKey(key) || OfClusters.Contains(key);

    public bool Has(ClusterId cluster) => Nodes.Keys.Any(node => node.Cluster == cluster);
}
