using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>Which right each call of another grid's relay takes.</summary>
internal sealed class GuardedDoors(IClusterDoors inner, Guard guard) : IClusterDoors
{
    public Task<Outcome<KeyStatus>> FindKeyAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.See, new OfCluster(cluster), () => inner.FindKeyAsync(cluster, key, cancellationToken), cancellationToken);

    public Task<Outcome<ServingNodes>> GetHoldersAsync(ClusterId cluster, Hash256 key, bool fresh, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.See, new OfCluster(cluster), () => inner.GetHoldersAsync(cluster, key, fresh, cancellationToken), cancellationToken);

    public Task<Outcome<SessionCallAnswer>> CallAsync(NodeId node, SessionCall call, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Execute, new OfCluster(node.Cluster), () => inner.CallAsync(node, call, cancellationToken), cancellationToken);

    public Task<Outcome<PartDone>> PerformAsync(ClusterId cluster, PartOrder order, CancellationToken cancellationToken) =>
        guard.OnAsync(Right.Execute, new OfCluster(cluster), () => inner.PerformAsync(cluster, order, cancellationToken), cancellationToken);
}
