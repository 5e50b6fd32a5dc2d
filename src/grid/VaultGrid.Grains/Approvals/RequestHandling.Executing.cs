namespace VaultGrid.Grains.Approvals;

/// <content>Requests that the grid executes by itself.</content>
internal sealed partial class RequestHandling
{
    /// <summary>Stores the wish with an open request. Of several callers, the last one's right counts.</summary>
    public async Task<Answer<RequestReport>> KeepAsync(ExecutionWish wish)
    {
        if (Report is null)
            return Unknown;
        var report = await SettledAsync();
        if (report.State == RequestState.Open && !(report.ExecutesWhenApproved && report.Executor == wish.Caller))
            await PersistAsync(report = report with { ExecutesWhenApproved = true, Executor = wish.Caller });
        return report;
    }

    /// <summary>Executes the request, unless the silo can tell that it lacks approvals, or its filer has lost the right.</summary>
    public async Task<Answer<RequestReport>> ExecuteIfApprovedAsync(IExecutionRights rights, CancellationToken cancellationToken)
    {
        if (Report is null)
            return Unknown;
        var report = await SettledAsync();
        if (report.State != RequestState.Open || await LacksApprovalsAsync(cancellationToken))
            return report;
        if (report.Executor is not { } filer || await rights.CheckAsync(filer, report.Request, cancellationToken) is not { } denied)
            return await ExecuteAsync(cancellationToken);

        if (report.Refusal?.Detail != denied.Detail)
            await PersistAsync(report with { Refusal = Refused.Of(denied), Changed = Now.NotBefore(report.Changed) });
        return denied;
    }

    // Where the silo doesn't know the policy, an enclave is asked after each approval.
    private async Task<bool> LacksApprovalsAsync(CancellationToken cancellationToken)
    {
        var (request, approvers) = (Document.Request, desk.Screen.Recall(_record.Approvals).Admins);
        if (approvers.IsEmpty)
            return true;
        if (request.Policies is not null)
            return (await SiteTally.OfAsync(desk, request, cancellationToken))?.AreEnough(approvers) is false;
        return await desk.Policies.FindAsync(desk.Grains, request, cancellationToken) is not null
            && !await new ApprovalTally(desk, request, Report!.Document).CompletesAsync([], approvers, cancellationToken);
    }
}
