using VaultGrid.Grains.Clusters.Synchronisation;

namespace VaultGrid.Grains.Approvals;

/// <summary>Adds to a change that is done the members that lack it. Never stored: it is told anew from the clusters' last checks.</summary>
internal sealed class ChangeSpread(IGrainFactory grains, MemberList members)
{
    /// <summary>
    /// The answer with <see cref="RequestReport.Behind"/>, where it is a change of a policy, of administrators, of members or of the Root.
    /// </summary>
    public async ValueTask<Answer<RequestReport>> AddAsync(Answer<RequestReport> answer, CancellationToken cancellationToken)
    {
        if (
            answer.Value
            is not { State: RequestState.Done, Action: "change-policy" or "change-admins" or "change-membership" or "change-root" } report
        )
            return answer;
        var request = RecentRequests.Read(report.Request.Span).Value.Request;
        var lacks = LacksOf(request, report.Document.Span);
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var behind = new List<NodeId>();
        foreach (var cluster in report.Clusters.IsDefaultOrEmpty ? [report.Cluster] : report.Clusters)
        {
            // Clusters of other grids see to themselves.
            if (!attached.Nodes.Any(node => node.Cluster == cluster))
                continue;
            var nodes = (await grains.GetGrain<IClusterGrain>(cluster.ToString()).GetNodesAsync(cancellationToken)).Nodes;
            var lacking = nodes.Where(lacks).Select(node => node.Node).ToHashSet();
            if (request is ChangePolicyRequest change)
                lacking.UnionWith(await UnseenHoldersAsync(change.Key, nodes, cancellationToken));
            if (lacking.Count == 0)
                continue;
            behind.AddRange((await members.AmongAsync(nodes, cancellationToken)).Select(node => node.Node).Where(lacking.Contains));
        }

        return behind.Count == 0 ? answer : report with { Behind = [.. behind] };
    }

    // A node that is down may have got the key after it last reported.
    private async Task<IEnumerable<NodeId>> UnseenHoldersAsync(
        Hash256 key,
        ImmutableArray<NodeReport> nodes,
        CancellationToken cancellationToken
    )
    {
        var unseen = nodes
            .Where(node => node.Phase == NodeReport.Detached && node.Keys.All(held => held.Key != key))
            .Select(node => node.Node)
            .ToList();
        if (unseen.Count == 0)
            return unseen;
        var shared = await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetAsync(cancellationToken);
        return shared.Value is { } report ? unseen.Intersect(report.Holders.Select(holder => holder.Node)) : unseen;
    }

    // An enclave has accepted the document, so it can be read.
    private static Func<NodeReport, bool> LacksOf(Request request, ReadOnlySpan<byte> document)
    {
        if (request is ChangeRootRequest root)
            return node => node.RootChanges + 1 < root.Number;

        var number =
            request is ChangeMembershipRequest ? MembershipRecord.Parse(document).Value.Number : KeyPolicy.Parse(document).Value.Number;
        bool IsShort(ulong known, bool isSame) => known < number || (known == number && !isSame);
        return request switch
        {
            ChangePolicyRequest change => node =>
                node.Keys.Any(key => key.Key == change.Key && IsShort(key.PolicyNumber, key.Policy == change.NextPolicy)),
            ChangeAdminsRequest change => node => IsShort(node.AdminsNumber, node.Admins == change.NextPolicy),
            ChangeMembershipRequest change => node => IsShort(node.MembershipNumber, node.Membership == change.Membership),
            _ => throw new InvalidOperationException("An unlisted change."),
        };
    }
}
