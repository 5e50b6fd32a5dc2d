using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Customers;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Totals;

namespace VaultGrid.Grains.Custodies;

/// <summary>
/// Has one node of a cluster carry a request out: for keys of which every node has a copy, and for the cluster's own records.
/// The synchronisation brings a change to the other nodes.
/// </summary>
internal sealed class CopiedKeyExecutor(
    IGrainFactory grains,
    HolderBook holders,
    NodeRoute routing,
    PolicyView policies,
    KeyTotals totals,
    UnsharedKeys unshared
) : IRequestExecutor
{
    public async Task<Attempt> ExecuteAsync(ApprovedRequest approved, CancellationToken cancellationToken)
    {
        var request = approved.Request;
        var outcome = request is SignRequest sign
            ? await SignAsync(sign, approved.ToCall(), cancellationToken)
            : await KeyAllowance.WithinAsync(
                grains,
                request.Cluster,
                request,
                () => ChangeAsync(approved, cancellationToken),
                cancellationToken
            );
        if (!outcome.Is(out var served, out var refusal))
            return new Attempt(refusal, []);
        if (request is SignRequest signed)
            unshared.Add(signed.Key);
        return new Attempt(NodeResults.Of(served, request, approved.Report), []);
    }

    private async Task<Outcome<Served<Performed>>> SignAsync(SignRequest request, PerformCall call, CancellationToken cancellationToken)
    {
        var routes = new RoutedCall(grains, request.Cluster);
        if (request.Keepers is { Nodes: [var keeper] })
            return await SignCountedAsync(request, [keeper.Node], call, cancellationToken);
        var isCounted = await IsCountedAsync(request, cancellationToken);
        var route = await holders.RouteAsync(grains, request, isCounted, cancellationToken);
        if (route.IsEmpty)
            route = await routes.RouteAsync(
                nodes => new SigningRoutes(routing, nodes, _ => true).For(request.Key, isCounted),
                cancellationToken
            );
        if (!isCounted)
            return await routes.AskAsync(route, call, cancellationToken);

        var outcome = await SignCountedAsync(request, holders.Signers.Prefer(request, route), call, cancellationToken);
        if (outcome.Is(out var served, out _))
            holders.Signers.Remember(request, served.Node);
        return outcome;
    }

    private async Task<Outcome<Served<Performed>>> SignCountedAsync(
        SignRequest request,
        ImmutableArray<NodeId> route,
        PerformCall call,
        CancellationToken cancellationToken
    )
    {
        // Payments need share no lock: one node signs each, and that node notes first.
        var shortage = new Shortage(new CountCourier(request.Key, totals.Reach), Hash256.Sha256(call.Request.Span), new PoolingLock());
        var routes = new RoutedCall(grains, request.Cluster) { Reach = node => new PoolingPort(grains.Enclave(node), node, shortage) };
        var outcome = await routes.AskAsync(route, call, cancellationToken);
        if (outcome.Refusal is not { } refusal || !shortage.IsShort)
            return outcome;
        return shortage.Explain(refusal, (await policies.InForceAsync(grains, request.Key, [request.Cluster], cancellationToken))?.Rules);
    }

    // A client's own call names no policy, and is always under rules. A policy that the grid hasn't seen yet may have totals too.
    private async ValueTask<bool> IsCountedAsync(SignRequest request, CancellationToken cancellationToken) =>
        request.Policy == default || await policies.FindAsync(grains, request, cancellationToken) is null or { Rules.HasTotals: true };

    private async Task<Outcome<Served<Performed>>> ChangeAsync(ApprovedRequest approved, CancellationToken cancellationToken)
    {
        var routes = new RoutedCall(grains, approved.Request.Cluster) { Change = approved.Request as ChangePolicyRequest };
        var route = await routes.RouteAsync(nodes => routing.For(approved.Request, nodes), cancellationToken);
        if (approved.Tried.Node is { } tried && route.Contains(tried))
            route = route.Remove(tried).Insert(0, tried);
        if (route is [var first, ..] && first != approved.Tried.Node)
            await approved.Tried.SaveAsync(first);
        return await routes.AskAsync(route, approved.ToCall(), cancellationToken);
    }
}
