namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Leaves out the approvals whose certificates count no more. An enclave refuses a whole set for one of them, so they go when a request is
/// read: nobody counts, shows or sends them, and the next write removes them. That grants nothing, since enclaves judge what is left.
/// </summary>
internal sealed class LapsedApprovals(IGrainFactory grains, ApprovalScreen screen, SiteTallies siteTallies, PolicyView policies)
{
    /// <summary>The record with the approvals that still count, and their keys.</summary>
    public async ValueTask<RequestRecord> RemoveFromAsync(RequestRecord record, CancellationToken cancellationToken)
    {
        // The Root that is to go may have revoked everybody, and enclaves take such approvals if all administrators give one.
        if (record.Approvals.IsEmpty || record.Report is not { Action: not "change-root" } report)
            return record;
        var left = await screen.StandingAsync(grains, record.Approvals, cancellationToken);
        var request = RecentRequests.Read(report.Request.Span).Value.Request;

        // A change that keeps the request may have removed one who approved it.
        if (request is SignRequest && await policies.FindAsync(grains, request, cancellationToken) is { } policy && policy.Keeps(request))
            left = screen.Recall([.. left.Approvals.Where((_, place) => policy.Lists(left.Admins[place]))]);
        if (left.Approvals.Length == record.Approvals.Length)
            return record with { Report = left.In(report) };

        if (
            request.Policies is not null
            && report.Parts.All(part => part.Node is null)
            && await siteTallies.OfAsync(request, cancellationToken) is { } sites
        )
            report = report with { Parts = sites.Lacking(left.Admins) };
        return record with { Report = left.In(report), Approvals = left.Approvals, HasLapsed = true };
    }
}
