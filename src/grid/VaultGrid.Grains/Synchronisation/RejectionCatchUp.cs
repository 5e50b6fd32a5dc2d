using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Clusters.Synchronisation;

/// <summary>Brings rejections to a node that was down when they were given, has joined since, or has lost them.</summary>
internal sealed class RejectionCatchUp(IGrainFactory grains, IRequestHistory history, RejectedList rejected)
{
    /// <summary>Answers why the node did not take one of them; null where it has all that it needs.</summary>
    public async Task<Refusal?> BringAsync(NodeReport node, CancellationToken cancellationToken)
    {
        var needed = new List<RejectedRequest>();
        foreach (var one in rejected.Requests)
        {
            if (
                node.Admins == one.Policy
                || node.Keys.Any(key => key.Policy == one.Policy)
                || await IsKeptAsync(one, node, cancellationToken)
            )
                needed.Add(one);
        }

        if (needed.Count == 0)
            return null;
        var enclave = grains.Enclave(node.Node);
        if (!(await enclave.AskAsync(new RejectedCall(), cancellationToken)).Is(out var kept, out var refusal))
            return refusal;

        Refusal? first = null;
        foreach (var lacking in needed.ExceptBy(kept, one => one.Hash))
        {
            // A request is listed before its row is written. One across sites stays open while other sites may carry it out.
            var report = (await history.FindAsync(lacking.Request, cancellationToken)).Report;
            if (report is null || (report.State != RequestState.Refused && !IsAcrossSites(report)))
                continue;
            if ((await enclave.AskAsync(RejectionDecisions.CallOf(report), cancellationToken)).Refusal is { } refused)
                first ??= refused with { Detail = $"it lacks the rejection of request {lacking.Request}: {refused.Detail}" };
        }

        return first;
    }

    private async Task<bool> IsKeptAsync(RejectedRequest one, NodeReport node, CancellationToken cancellationToken)
    {
        if (
            (await history.FindAsync(one.Request, cancellationToken)).Report is not { } report
            || RecentRequests.Read(report.Request.Span).Value.Request is not SignRequest request
            || node.Keys.FirstOrDefault(key => key.Key == request.Key) is not { } held
        )
            return false;
        var told = await grains.GetGrain<IKeyGrain>($"{node.Node.Cluster}/{held.KeyId}").GetAsync(cancellationToken);
        return told.Value is { } key && key.Policy == held.Policy && KeyPolicy.Parse(key.PolicyDocument.Span).Value.Keeps(request);
    }

    private static bool IsAcrossSites(RequestReport report) =>
        report.Rejections is not null && RecentRequests.Read(report.Request.Span).Value.Request.Policies is not null;
}
