namespace VaultGrid.Grains.Approvals;

/// <summary>Adds approvals to a request, and counts them.</summary>
internal sealed class ApprovalGathering(
    IGrainFactory grains,
    ApprovalScreen screen,
    ApprovalTally tally,
    SiteTallies siteTallies,
    PolicyView policies,
    ApprovalInstruments instruments
)
{
    /// <summary>Stores the request with these approvals added. If one of them can't count, nothing changes.</summary>
    public async Task<Outcome<RequestReport>> AddAsync(
        StoredRequest stored,
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        var gathered = screen.Recall(stored.Approvals);
        foreach (var approval in approvals)
        {
            var outcome = await screen.AddAsync(grains, stored.Document, gathered, approval, cancellationToken);
            if (!outcome.Is(out var next, out var refusal))
                return refusal;
            gathered = next;
        }

        if (gathered.Identities.FirstOrDefault(admin => stored.Report?.IsRejectedBy(admin) is true) is { } rejecter)
            return new Refusal(RefusalCode.ApprovalDuplicate, $"{rejecter} has rejected the request, and can't approve it any more");
        instruments.OnApproved(gathered.Approvals.Length - stored.Approvals.Length);
        if (stored.Report is not null && gathered.Approvals == stored.Approvals)
            return report;
        return await SaveAsync(stored, gathered.In(report), gathered, cancellationToken);
    }

    /// <summary>True if the silo can tell that the approvals are too few. If it doesn't know the policy, an enclave has to say.</summary>
    public async Task<bool> LacksApprovalsAsync(StoredRequest stored, CancellationToken cancellationToken)
    {
        var request = stored.Request;
        var approvers = screen.Recall(stored.Approvals).Admins;
        if (approvers.IsEmpty)
            return true;
        if (request.Policies is not null)
            return (await siteTallies.OfAsync(request, cancellationToken))?.AreEnough(approvers) is false;
        return await policies.FindAsync(grains, request, cancellationToken) is not null
            && !await tally.CompletesAsync(request, stored.Report!.Document, [], approvers, cancellationToken);
    }

    private async Task<RequestReport> SaveAsync(
        StoredRequest stored,
        RequestReport report,
        Gathered gathered,
        CancellationToken cancellationToken
    )
    {
        var before = screen.Recall(stored.Approvals).Admins;
        bool completes;
        if (stored.Request.Policies is not null && await siteTallies.OfAsync(stored.Request, cancellationToken) is { } sites)
        {
            completes = sites.AreEnough(gathered.Admins) && !sites.AreEnough(before);
            report = report with { Parts = sites.Lacking(gathered.Admins) };
        }
        else
        {
            completes = await tally.CompletesAsync(stored.Request, report.Document, before, gathered.Admins, cancellationToken);
        }

        return await stored.SaveAsync(report, gathered.Approvals, completes);
    }
}
