using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Approvals;

/// <summary>Brings a new rejection to the enclaves of the request's clusters, all at once.</summary>
internal sealed class RejectionSpread(
    IGrainFactory grains,
    MemberList memberList,
    IClusterGateways gateways,
    IOptions<GridGrainOptions> options,
    TimeProvider time
)
{
    /// <summary>Tells every node. It can't be cancelled: a rejection must not be lost to its caller's impatience.</summary>
    public async Task<IReadOnlyList<Told>> TellAsync(RequestReport report, Request request)
    {
        var call = RejectionDecisions.CallOf(report);
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(CancellationToken.None);
        var sharing = await SharingAsync(request);
        var clusters = ClustersOf(request)
            .Select(async cluster =>
            {
                var gateway = gateways.To(grains, cluster);
                var nodes =
                    attached.Of(cluster) is { IsEmpty: false } own ? own
                    : sharing.IsEmpty ? await HoldersAsync(gateway, request)
                    : sharing.RemoveAll(node => node.Cluster != cluster);
                return await Task.WhenAll(nodes.Select(node => TellAsync(gateway, node, call)));
            });
        return [.. (await Task.WhenAll(clusters)).SelectMany(told => told)];
    }

    /// <summary>Lists the request in its clusters, whose synchronisation brings it to the nodes that lack it.</summary>
    /// <param name="document">The request.</param>
    /// <param name="rejecting">Across sites, the clusters whose administrators have rejected it; null for all.</param>
    public Task ListAsync(RequestDocument document, IEnumerable<ClusterId>? rejecting)
    {
        var request = document.Request;

        // Its gaps may be filled after the request itself has expired.
        var until = (request as SignRequest)?.Gaps?.Until ?? request.Expires;
        RejectedRequest In(ClusterId cluster) => new(request.Id, document.Hash, request.PolicyOf(cluster), until);
        return Task.WhenAll(
            (rejecting ?? ClustersOf(request)).Select(cluster =>
                grains.GetGrain<IRejectionsGrain>(cluster.ToString()).AddAsync(In(cluster), CancellationToken.None)
            )
        );
    }

    /// <summary>The members that would still carry the request out.</summary>
    public async Task<ImmutableArray<NodeId>> BehindAsync(IEnumerable<Told> answers, CancellationToken cancellationToken)
    {
        var behind = new List<NodeId>();
        var lacking = answers.Where(told => told.Refusal is { Code: not (RefusalCode.KeyUnknown or RefusalCode.PolicySuperseded) });
        foreach (var nodes in lacking.GroupBy(told => told.Node.Cluster, told => told.Node))
        {
            // This grid knows no members of another grid's cluster.
            var known = (await grains.GetGrain<IClusterGrain>(nodes.Key.ToString()).GetNodesAsync(cancellationToken)).Nodes;
            var members = await memberList.AmongAsync(known, cancellationToken);
            behind.AddRange(nodes.Where(node => members.IsEmpty || members.Any(member => member.Node == node)));
        }

        return [.. behind];
    }

    private static ImmutableArray<ClusterId> ClustersOf(Request request) => request.Clusters?.All ?? [request.Cluster];

    // The holders of a shared key, and those that the request would make holders. No other site is asked who they are.
    private async Task<ImmutableArray<NodeId>> SharingAsync(Request request)
    {
        var named = request.NewHolders()?.Nodes ?? [];
        if (request.Clusters is null || request.ExistingKey() is not { } key)
            return named;
        var known = await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetKnownAsync(CancellationToken.None);
        return known.ToOutcome().Then(report => EnclaveDocuments.Certified(report.Certified.Span)).Is(out var certified, out _)
            ? [.. certified.Version.Holders.Select(holder => holder.Node).Union(named)]
            : named;
    }

    // Another grid's nodes are known only as the holders of a key.
    private async Task<ImmutableArray<NodeId>> HoldersAsync(IClusterGateway gateway, Request request) =>
        request.ExistingKey() is { } key
        && (await InTimeAsync(gateway.GetHoldersAsync(key, fresh: false, CancellationToken.None))).Is(out var holders, out _)
            ? holders
            : [];

    private async Task<Told> TellAsync(IClusterGateway gateway, NodeId node, RejectCall call) =>
        new(node, (await InTimeAsync(gateway.Enclave(node).AskAsync(call, CancellationToken.None))).Refusal);

    // The request stays open meanwhile, so a node that hangs is not waited for.
    private async Task<Outcome<T>> InTimeAsync<T>(Task<Outcome<T>> asking)
        where T : notnull
    {
        try
        {
            return await asking.WaitAsync(options.Value.StatusTimeout, time);
        }
        catch (TimeoutException)
        {
            return new Refusal(RefusalCode.GridUnavailable, "no answer came in time");
        }
    }

    /// <summary>A node's answer: no refusal where it keeps the rejection.</summary>
    internal sealed record Told(NodeId Node, Refusal? Refusal);
}
