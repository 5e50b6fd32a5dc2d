using VaultGrid.Grains.Custodies;
using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Approvals;

/// <summary>Brings a request to its executor, with what else it needs: screeners' clearances, or the quorums of enough sites.</summary>
internal sealed class RequestAttempts(
    RequestExecutors executors,
    DepositGate gate,
    RequestScreening screening,
    SiteTallies siteTallies,
    FreezeView freezes,
    ApprovalScreen screen
)
{
    public Task<Attempt> MakeAsync(
        StoredRequest stored,
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        return stored.Request is SignRequest
            ? gate.PassAsync(stored.Document, report, approvals, SignAsync, cancellationToken)
            : WithAsync([]);

        Task<Attempt> SignAsync() => screening.SignAsync(stored, report, WithAsync, cancellationToken);

        Task<Attempt> WithAsync(IEnumerable<GivenApproval> clearances) =>
            ExecuteAsync(stored, new ApprovedRequest(report, stored.Request, [.. approvals, .. clearances], stored), cancellationToken);
    }

    private async Task<Attempt> ExecuteAsync(StoredRequest stored, ApprovedRequest approved, CancellationToken cancellationToken)
    {
        var certificates = approved.Approvals.Select(approval => approval.Certificate);
        if (approved.Request is SignRequest sign && await freezes.CheckAsync(sign.Key, approved.Report.Request, certificates) is { } frozen)
            return new Attempt(frozen, []);
        if (approved.Request is SignRequest payment && await freezes.CheckPayeesAsync(payment, approved.Report.Document) is { } removed)
            return new Attempt(removed, []);
        if (approved.Request is ChangePolicyRequest change && await freezes.CheckLiftAsync(change.Key, approved.Report.Document) is { } old)
            return new Attempt(old, []);

        var executor = await executors.ForAsync(approved.Request, cancellationToken);
        if (executor.NeedsSiteQuorums && await CheckSitesAsync(stored.Document, approved.Approvals, cancellationToken) is { } lacking)
            return lacking;

        var attempt = await executor.ExecuteAsync(approved, cancellationToken);
        if (attempt.Session is { } session)
            stored.Sessions.Add(session);
        return attempt;
    }

    private async Task<Attempt?> CheckSitesAsync(
        RequestDocument document,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        if (await siteTallies.OfAsync(document.Request, cancellationToken) is not { } tally)
            return null;
        var approvers = screen.Recall(approvals).Admins;
        if (tally.AreEnough(approvers) || await executors.IsInForceAsync(document, cancellationToken))
            return null;
        return new Attempt(tally.Refuse(approvers), tally.Lacking(approvers));
    }
}
