using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Which right each call of another grid's relay takes.</summary>
internal sealed class GuardedDoors(IClusterDoors inner, Guard guard) : IClusterDoors
{
    public Task<Outcome<KeyStatus>> FindKeyAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken) =>
        RelayAsync(Right.See, cluster, () => inner.FindKeyAsync(cluster, key, cancellationToken), cancellationToken);

    public Task<Outcome<ServingNodes>> GetHoldersAsync(ClusterId cluster, Hash256 key, bool fresh, CancellationToken cancellationToken) =>
        RelayAsync(Right.See, cluster, () => inner.GetHoldersAsync(cluster, key, fresh, cancellationToken), cancellationToken);

    public Task<Outcome<SessionCallAnswer>> CallAsync(NodeId node, SessionCall call, CancellationToken cancellationToken) =>
        RelayAsync(Right.Execute, node.Cluster, () => inner.CallAsync(node, call, cancellationToken), cancellationToken);

    public Task<Outcome<PartDone>> PerformAsync(ClusterId cluster, PartOrder order, CancellationToken cancellationToken) =>
        RelayAsync(Right.Execute, cluster, () => inner.PerformAsync(cluster, order, cancellationToken), cancellationToken);

    // What comes through here is in the history of the other grid alone.
    private Task<Outcome<T>> RelayAsync<T>(Right right, ClusterId cluster, Func<Task<Outcome<T>>> call, CancellationToken cancellationToken)
        where T : notnull =>
        guard.UnlessAsync(
            access =>
                new(
                    guard.Caller.Role == CertificateRole.Relay
                        ? access.Rights.Check(right, new RightsScope.OfCluster(cluster))
                        : access.Rights.Lacks(right, "the doors of other grids' relays")
                ),
            call,
            cancellationToken
        );
}
