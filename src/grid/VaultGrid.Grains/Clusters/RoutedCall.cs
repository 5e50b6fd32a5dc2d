using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Clusters;

/// <summary>Brings a call to the first node of a route that can answer it; a node that can't is passed over.</summary>
internal sealed class RoutedCall(IGrainFactory grains, ClusterId cluster)
{
    /// <summary>The way to each node; null for the plain one.</summary>
    public Func<NodeId, IEnclavePort>? Reach { get; init; }

    /// <summary>The change of a policy that the call brings, if it does.</summary>
    public ChangePolicyRequest? Change { get; init; }

    private IClusterGrain Cluster => grains.GetGrain<IClusterGrain>(cluster.ToString());

    /// <summary>The nodes to try, by the last check; for a change, or where that knows of none, by what the nodes say now.</summary>
    public async Task<ImmutableArray<NodeId>> RouteAsync(
        Func<ImmutableArray<NodeReport>, ImmutableArray<NodeId>> choose,
        CancellationToken cancellationToken
    )
    {
        // Simultaneous changes must meet at one node, and the last check may have another one first.
        if (Change is null && choose((await Cluster.GetNodesAsync(cancellationToken)).Nodes) is { IsEmpty: false } known)
            return known;
        return choose((await Cluster.GetAsync(cancellationToken)).Nodes);
    }

    public async Task<Outcome<Served<TAnswer>>> AskAsync<TAnswer>(
        ImmutableArray<NodeId> route,
        EnclaveCall<TAnswer> call,
        CancellationToken cancellationToken
    )
        where TAnswer : notnull
    {
        Refusal? telling = null;
        foreach (var node in route)
        {
            // Another node may have taken a competing change. One that missed it would take this, and never agree.
            if (Change is { } change && await HasMissedRivalAsync(node, change, cancellationToken))
                continue;

            var outcome = await (Reach?.Invoke(node) ?? grains.Enclave(node)).AskAsync(call, cancellationToken);
            if (outcome.Is(out var answer, out var refusal))
                return new Served<TAnswer>(node, answer);
            if (!IsPassedOver(refusal.Code))
                return refusal;
            if (refusal.Code == RefusalCode.EnclaveDetached)
                await Cluster.ReportDownAsync(node, cancellationToken);

            // That a node is down tells least; what another one said tells more.
            if (telling is null || telling.Code == RefusalCode.EnclaveDetached)
                telling = refusal;
        }

        return telling switch
        {
            null => new Refusal(RefusalCode.GridUnavailable, $"no node of cluster {cluster} is ready for this call"),
            { Code: RefusalCode.EnclaveDetached } when route.Length > 1 => new Refusal(
                RefusalCode.GridUnavailable,
                $"no node of cluster {cluster} answers"
            ),
            _ => telling,
        };
    }

    /// <summary>
    /// True where another node may answer what this one can't: it is down, busy, has not heard the news yet, or has let out its part of a
    /// limit. A request that has to wait is brought to all:
    /// each enclave goes by when it first heard of it.
    /// </summary>
    public static bool IsPassedOver(RefusalCode code) =>
        code.IsNodeLocal() || code.Cause() == RefusalCause.Limit || code == RefusalCode.EnclaveFault;

    // Statuses only: a synchronisation would let one node that hangs in it block every change.
    private async Task<bool> HasMissedRivalAsync(NodeId node, ChangePolicyRequest change, CancellationToken cancellationToken)
    {
        // No status shows a change that waits for its witnesses.
        var others = (await Cluster.GetNodesAsync(cancellationToken)).Nodes.Where(other =>
            other.Node != node && other.Phase == NodeReport.Member
        );
        await Task.WhenAll(others.Select(other => grains.Enclave(other.Node).FinishStepAsync(cancellationToken)));

        var reports = (await Cluster.GetAsync(cancellationToken)).Nodes;
        var withoutChange = reports.RemoveAll(report => report.Keys.Any(key => key.Policy == change.NextPolicy));
        return NodeRoute.Outdated(withoutChange).Contains((node, change.Key));
    }
}

/// <summary>An answer, and the node that gave it.</summary>
internal sealed record Served<T>(NodeId Node, T Value)
    where T : notnull;
