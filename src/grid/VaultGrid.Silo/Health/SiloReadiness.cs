using VaultGrid.Grains;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Silo.Health;

/// <summary>
/// Whether this silo serves a request now: the database takes writes, the grid has heard of its enclaves, relays had the time to find it,
/// and every enclave of it answers through the grid, is neither held nor an empty replacement of a member, and is known to its cluster as
/// one that answers. Whoever restarts silos one after the other goes on by this.
/// </summary>
internal sealed class SiloReadiness(
    IGrainFactory grains,
    MemberList memberList,
    SiloOptions options,
    TimeProvider time,
    PostgresPool? database = null
)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    // Relays look for new silos every 5 seconds.
    private static readonly TimeSpan UntilFound = TimeSpan.FromSeconds(6);

    private readonly NodeId[] _nodes = [.. options.Enclaves.Select(enclave => NodeId.Parse(enclave.Node))];
    private long _attached;

    public void Attached() => Interlocked.CompareExchange(ref _attached, time.GetTimestamp(), 0);

    public async Task<Refusal?> CheckAsync(CancellationToken cancellationToken)
    {
        var attached = Volatile.Read(ref _attached);
        if (attached == 0)
            return Unready("the grid has not heard of this silo's enclaves yet");
        if (options.Storage.Kind == "postgres" && time.GetElapsedTime(attached) < UntilFound)
            return Unready("relays have not looked for new silos yet");
        using var patience = new CancellationTokenSource(Patience, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellationToken);
        try
        {
            if (database is not null)
                await database.CheckAsync(either.Token);
            await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(either.Token);
            var faults = await Task.WhenAll(_nodes.Select(node => FaultAsync(node, either.Token)));
            return faults.FirstOrDefault(fault => fault is not null);
        }
        catch (Exception exception) when (exception.MayPass() || exception is OperationCanceledException)
        {
            return Unready(exception.IsOfDatabase() ? "the database takes no writes" : "the grid does not answer");
        }
    }

    private async Task<Refusal?> FaultAsync(NodeId node, CancellationToken cancellationToken)
    {
        var now = await grains.GetGrain<INodeGrain>(node.ToString()).GetAsync(cancellationToken);
        if (now.Phase is NodeReport.Detached or NodeReport.Held)
            return Unready($"node {node} is {now.Phase}");

        var known = await grains.GetGrain<IClusterGrain>(node.Cluster.ToString()).GetNodesAsync(cancellationToken);
        if (now.Phase is not (NodeReport.Member or NodeReport.Retired))
        {
            var members = await memberList.AmongAsync(known.Nodes, cancellationToken);
            if (members.Any(member => member.Node == node))
                return Unready($"node {node} is {now.Phase}, and its cluster counts on it as a member");
        }

        // Calls are brought to whom the last check found.
        return known.Nodes.Any(report => report.Node == node && report.Phase == now.Phase)
            ? null
            : Unready($"cluster {node.Cluster} does not know yet that node {node} is back");
    }

    private static Refusal Unready(string why) => new(RefusalCode.GridUnavailable, why);
}
