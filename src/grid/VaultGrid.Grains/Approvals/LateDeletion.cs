using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Brings a cluster that was away until a dealt key's deletion had run out what another cluster recorded in time. Clusters of other grids
/// have it approved again.
/// </summary>
internal static class LateDeletion
{
    /// <summary>The node that destroyed its part; null where none did.</summary>
    public static async Task<NodeId?> BringAsync(
        IGrainFactory grains,
        NodeRoute routing,
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        ClusterId cluster,
        CancellationToken cancellationToken
    )
    {
        // Whoever did it answers the same request with its record, whenever it is asked.
        var call = new PerformCall(
            report.Request,
            [.. approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))],
            default
        );
        foreach (var witness in report.Parts.Select(part => part.Node).OfType<NodeId>())
        {
            if (
                !(await grains.Enclave(witness).AskAsync(call, cancellationToken)).Is(out var performed, out _)
                || performed is not Performed.Recorded { Record: var record }
            )
                continue;
            var routes = new RoutedCall(grains, cluster);
            var request = RequestDocument.Parse(report.Request.Span).Value.Request;
            var route = await routes.RouteAsync(nodes => routing.For(request, nodes), cancellationToken);
            if (!(await routes.AskAsync(route, new LearnCall([record]), cancellationToken)).Is(out var served, out _))
                return null;
            await grains.GetGrain<ISynchronisationGrain>(cluster.ToString()).SynchroniseAsync(cancellationToken);
            return served.Node;
        }

        return null;
    }
}
