namespace VaultGrid.Grains.Approvals;

/// <summary>The requests on which an administrator decides: those whose policy lists them.</summary>
internal sealed class Inbox(
    IGrainFactory grains,
    RequestDesk desk,
    RequestReader reader,
    PolicyView policies,
    ApprovalScreen screen,
    OpenChanges changes,
    TimeProvider time
)
{
    /// <summary>One request. Any other administrator's is answered as if it didn't exist.</summary>
    public async Task<Answer<RequestReport>> GetAsync(string admin, RequestId request, CancellationToken cancellationToken)
    {
        if (
            (await desk.GetAsync(request, cancellationToken)).Value is { } report
            && await FindPolicyAsync(admin, report, cancellationToken) is not null
        )
            return report;
        return new Refusal(RefusalCode.RequestUnknown, $"there is no request {request} on which {admin} decides");
    }

    /// <summary>Leaves those of a page that wait for the administrator, or for <see cref="HistoryQuery.Anybody"/>.</summary>
    public async Task<HistoryPage> NarrowAsync(string admin, HistoryPage page, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var waiting = ImmutableArray.CreateBuilder<RequestReport>();
        foreach (var listed in page.Requests.Where(one => one.State == RequestState.Open && one.Expires >= now && !one.IsRejectedBy(admin)))
        {
            if (await WaitsForAsync(admin, await reader.FindAsync(listed.RequestId, cancellationToken), cancellationToken))
                waiting.Add(listed);
        }

        return page with
        {
            Requests = waiting.ToImmutable(),
        };
    }

    private async Task<bool> WaitsForAsync(string admin, RequestRecord record, CancellationToken cancellationToken)
    {
        if (record.Report is not { } report || !RequestDocument.Parse(report.Request.Span).Is(out var document, out _))
            return false;
        if (await IsOvertakenAsync(document.Request, report, cancellationToken))
            return false;
        if (admin == HistoryQuery.Anybody)
            return true;

        // A passkey's approval that doesn't count yet leaves the request waiting for its holder's own key.
        return await FindPolicyAsync(admin, report, cancellationToken) is { } policy
            && ApprovalCheck.WhoCounts(screen.Recall(record.Approvals).Admins, policy).All(approver => approver.Identity != admin);
    }

    // A later policy has ended it. It stays open until somebody tries it, but no approval revives it.
    private async Task<bool> IsOvertakenAsync(Request request, RequestReport report, CancellationToken cancellationToken)
    {
        if (request is not SignRequest { Key: var key })
            return await changes.HasEndedAsync(request, report, cancellationToken);

        // Looking for its policy first brings one that another site has put in force.
        _ = await policies.FindAsync(grains, request, cancellationToken);
        var inForce = await policies.InForceAsync(grains, key, request.Clusters?.All ?? [request.Cluster], cancellationToken);
        return inForce is not null && !inForce.Governs(request);
    }

    // The policy that the request names; null where the administrator has no say. Nobody approves a call, an item or a replacement.
    private async Task<KeyPolicy?> FindPolicyAsync(string admin, RequestReport report, CancellationToken cancellationToken)
    {
        if (!RequestDocument.Parse(report.Request.Span).Is(out var document, out _))
            return null;
        var policy = await policies.FindAsync(grains, document.Request, Lists, cancellationToken);
        return Lists(policy) || Lists(await FindOldKeysPolicyAsync(document.Request, cancellationToken)) ? policy : null;

        bool Lists(KeyPolicy? other) => other?.Admins.Any(listed => listed.Identity == admin) is true;
    }

    // An import also takes the approvers of the key that it moves.
    private async Task<KeyPolicy?> FindOldKeysPolicyAsync(Request request, CancellationToken cancellationToken)
    {
        if (request is not ImportKeyRequest { Source: ImportSource.InGrid source })
            return null;
        var cluster = source.Nodes[0].Cluster;
        if ((await grains.GetGrain<IClusterGrain>(cluster.ToString()).FindKeyAsync(source.Key, cancellationToken)).Value is not { } named)
            return null;
        var key = await grains.GetGrain<IKeyGrain>($"{cluster}/{named.KeyId}").GetAsync(cancellationToken);
        return key.Value is { } found && KeyPolicy.Parse(found.PolicyDocument.Span).Is(out var policy, out _) ? policy : null;
    }
}
