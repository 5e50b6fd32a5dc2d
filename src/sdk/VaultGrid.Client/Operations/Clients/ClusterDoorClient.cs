namespace VaultGrid.Client.Operations;

/// <summary>Sends each method of <see cref="IClusterDoors"/> as its operation.</summary>
internal sealed class ClusterDoorClient(IOperationTransport transport) : IClusterDoors
{
    public Task<Outcome<KeyStatus>> FindKeyAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken) =>
        transport.SendAsync(DoorOperations.FindKeyByHash, (cluster, key), cancellationToken);

    public Task<Outcome<ServingNodes>> GetHoldersAsync(ClusterId cluster, Hash256 key, bool fresh, CancellationToken cancellationToken) =>
        transport.SendAsync(fresh ? DoorOperations.GetHoldersNow : DoorOperations.GetHolders, (cluster, key), cancellationToken);

    public Task<Outcome<SessionCallAnswer>> CallAsync(NodeId node, SessionCall call, CancellationToken cancellationToken) =>
        transport.SendAsync(DoorOperations.CallInSession, (node, call), cancellationToken);

    public Task<Outcome<PartDone>> PerformAsync(ClusterId cluster, PartOrder order, CancellationToken cancellationToken) =>
        transport.SendAsync(DoorOperations.PerformPart, (cluster, order), cancellationToken);
}
