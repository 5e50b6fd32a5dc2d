using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters;

namespace VaultGrid.Grains.Signing;

/// <summary>The candidates of a dealt key: the nodes that its clusters, of this grid or another, say are serving with it.</summary>
internal sealed class ClusterCandidates(HolderBook holders, Hash256 key, IReadOnlyDictionary<ClusterId, IClusterGateway> gateways)
    : ICandidates
{
    public bool TracksHealth => true;

    private IEnumerable<ClusterId> Clusters => gateways.Keys.OrderBy(cluster => cluster.Number);

    public async ValueTask<IReadOnlyList<NodeId>> ListAsync(bool fresh, CancellationToken cancellationToken) =>
        [.. (await Task.WhenAll(Clusters.Select(cluster => NodesAsync(cluster, fresh, cancellationToken)))).SelectMany(nodes => nodes)];

    public void Invalidate() => holders.Forget();

    public IEnclavePort Enclave(NodeId node) => gateways[node.Cluster].Enclave(node);

    public bool TakesHints(NodeId node) => gateways[node.Cluster].TakesHints;

    public Refusal TooFew(int threshold, IReadOnlyList<NodeId> available)
    {
        var missing = string.Join(", ", Clusters.Except(available.Select(node => node.Cluster)));
        return new Refusal(RefusalCode.GridUnavailable, $"{threshold} clusters sign together and {available.Count} can: {missing} do not");
    }

    private async Task<ImmutableArray<NodeId>> NodesAsync(ClusterId cluster, bool fresh, CancellationToken cancellationToken)
    {
        try
        {
            return (await holders.GetAsync(cluster, gateways[cluster], key, fresh, cancellationToken)).Is(out var nodes, out _)
                ? nodes
                : [];
        }
        catch (OperationCanceledException)
        {
            return [];
        }
    }
}
