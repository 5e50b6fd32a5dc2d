using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Custodies;

/// <summary>
/// Brings a cluster that was away until a dealt key's deletion had run out what another cluster recorded in time. Clusters of other grids
/// have it approved again.
/// </summary>
internal sealed class LateDeletion(IGrainFactory grains, NodeRoute routing)
{
    /// <summary>The node that destroyed its part; null where none did.</summary>
    public async Task<NodeId?> BringAsync(ApprovedRequest approved, ClusterId cluster, CancellationToken cancellationToken)
    {
        // Whoever did it answers the same request with its record, whenever it is asked.
        var call = approved.ToCall();
        foreach (var witness in approved.Report.Parts.Select(part => part.Node).OfType<NodeId>())
        {
            if (
                !(await grains.Enclave(witness).AskAsync(call, cancellationToken)).Is(out var performed, out _)
                || performed is not Performed.Recorded { Record: var record }
            )
                continue;
            var routes = new RoutedCall(grains, cluster);
            var route = await routes.RouteAsync(nodes => routing.For(approved.Request, nodes), cancellationToken);
            if (!(await routes.AskAsync(route, new LearnCall([record]), cancellationToken)).Is(out var served, out _))
                return null;
            await grains.GetGrain<ISynchronisationGrain>(cluster.ToString()).SynchroniseAsync(cancellationToken);
            return served.Node;
        }

        return null;
    }
}
