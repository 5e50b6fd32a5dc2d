using System.Collections.Immutable;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Silo.Gateways;

/// <summary>
/// The way to every cluster: those of other grids through their relays or channels, all else through this grid's bridges.
/// </summary>
internal sealed class RemoteGateways(IClusterGateways own, Func<ClusterId, IVaultGrid?> remote) : IClusterGateways
{
    /// <summary>The lines to those clusters that are at sites.</summary>
    public Dictionary<ClusterId, SiteLine> Lines { get; init; } = [];

    /// <inheritdoc/>
    public IClusterGateway To(IGrainFactory grains, ClusterId cluster) =>
        remote(cluster) is { } grid ? new RemoteGateway(grid.Doors, cluster, Lines.GetValueOrDefault(cluster)) : own.To(grains, cluster);
}

/// <summary>A cluster of another grid. What it answers is believed as little as what a bridge of this grid does.</summary>
internal sealed class RemoteGateway(IClusterDoors doors, ClusterId cluster, SiteLine? line) : IClusterGateway
{
    /// <inheritdoc/>
    public async Task<Outcome<KeyReport>> FindKeyAsync(Hash256 key, CancellationToken cancellationToken) =>
        (await doors.FindKeyAsync(cluster, key, cancellationToken)).Then<KeyReport>(Report);

    /// <inheritdoc/>
    public async Task<Outcome<ImmutableArray<NodeId>>> GetHoldersAsync(Hash256 key, bool fresh, CancellationToken cancellationToken) =>
        (await doors.GetHoldersAsync(cluster, key, fresh, cancellationToken)).Then<ImmutableArray<NodeId>>(holders =>
            holders.Nodes.Where(node => node.Cluster == cluster).ToImmutableArray()
        );

    /// <inheritdoc/>
    public IEnclavePort Enclave(NodeId node) => line is null ? new Port(doors, node) : new SitePort(line, node);

    /// <inheritdoc/>
    public async Task<Outcome<PerformedApproved>> PerformAsync(PerformApproved command, CancellationToken cancellationToken)
    {
        var answer = await doors.PerformAsync(cluster, RemoteMapping.ToOrder(command), cancellationToken);
        return answer.Then<PerformedApproved>(done => RemoteMapping.ToReport(done));
    }

    private Outcome<KeyReport> Report(KeyStatus status)
    {
        if (status.Cluster != cluster)
            return new Refusal(RefusalCode.JoinMismatch, $"the grid of cluster {cluster} answered for cluster {status.Cluster}");
        return RemoteMapping.ToReport(status);
    }

    private sealed class SitePort(SiteLine line, NodeId node) : IEnclavePort
    {
        public Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
            EnclaveCallKind kind,
            ReadOnlyMemory<byte> body,
            CancellationToken cancellationToken
        ) => line.CallAsync(node, new SessionCall((byte)kind, body), cancellationToken);
    }

    private sealed class Port(IClusterDoors doors, NodeId node) : IEnclavePort
    {
        public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
            EnclaveCallKind kind,
            ReadOnlyMemory<byte> body,
            CancellationToken cancellationToken
        ) =>
            (await doors.CallAsync(node, new SessionCall((byte)kind, body), cancellationToken)).Then<ReadOnlyMemory<byte>>(answer =>
                answer.Body
            );
    }
}
