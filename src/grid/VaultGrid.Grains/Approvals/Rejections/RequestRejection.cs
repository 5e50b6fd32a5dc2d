using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Approvals;

/// <summary>Takes administrators' rejections of a request.</summary>
internal sealed class RequestRejection(
    IGrainFactory grains,
    RequestFiling filing,
    RejectionSpread spread,
    ApprovalScreen screen,
    PolicyView policies,
    SiteTallies siteTallies,
    AuthoritiesView authorities,
    OtherSites otherSites,
    TimeProvider time
)
{
    /// <summary>
    /// Adds a rejection. With enough of them it tells the enclaves and closes the request; a repetition tells them again.
    /// </summary>
    public async Task<Answer<RequestReport>> RejectAsync(StoredRequest stored, RejectRequest command, CancellationToken cancellationToken)
    {
        if (!(await FindToRejectAsync(stored, command.Submission, cancellationToken)).Is(out var report, out var refusal))
            return refusal;
        var request = stored.Request;
        if (await policies.FindAsync(grains, request, own => IsOf(own, command.Certificate), cancellationToken) is not { } policy)
            return new Refusal(RefusalCode.StateStale, "the request names a policy that is not in force, or that no node tells now");

        var check = await screen.RejectionCheckAsync(grains, stored.Document, policy, cancellationToken);
        if (!check.CheckOne(new Rejection(command.Certificate, command.Signature, command.Reason)).Is(out var admin, out refusal))
            return refusal;
        var sites = request.Policies is null ? null : await siteTallies.OfAsync(request, cancellationToken);
        var hasQuorum = sites?.AreEnough(screen.Recall(stored.Approvals).Admins) ?? (stored.Approvals.Length >= policy.Quorum);

        // Nodes may have begun while a lapsed approval still counted.
        var hadQuorum = hasQuorum || stored.Record.HasLapsed;
        if (RejectionDecisions.WhyTooLate(report, request, hadQuorum, wasSent: stored.Record.Tried is not null) is { } late)
            return late;

        // An earlier rejecter may have been revoked since, and enclaves take no set with one that doesn't count.
        bool IsPeer(RejectionReport other) => request.Policies is null || IsOf(policy, other.Certificate);
        var rejections = (report.Rejections ?? []).RemoveAll(earlier =>
            IsPeer(earlier) && check.CheckOne(earlier.Signed()).Refusal is not null
        );
        if (rejections.Where(IsPeer).All(earlier => earlier.By != admin.Identity))
            rejections = rejections.Add(
                new RejectionReport(admin.Identity, command.Reason, time.GetUtcNow(), command.Certificate, command.Signature)
            );
        report = report with { Rejections = rejections, Changed = time.GetUtcNow().NotBefore(report.Changed) };
        if (rejections.Count(IsPeer) < check.Needed)
            return await DissentAsync(stored, report, admin);
        var rejecting = request.Policies is null ? null : await RejectingClustersAsync(stored, rejections, cancellationToken);
        if (rejecting is null || sites?.AreEnoughWithout(rejecting) is false)
            return await CloseRejectedAsync(stored, report, rejecting, cancellationToken);

        // A site's rejection binds only its own holders, and the others are still enough.
        _ = await spread.TellAsync(report, request);
        await spread.ListAsync(stored.Document, rejecting);
        return await DissentAsync(stored, report, admin);
    }

    private bool IsOf(KeyPolicy policy, ReadOnlyMemory<byte> certificate) =>
        authorities.Certificates.Parse(certificate.Span).Is(out var admin, out _) && policy.Lists(PolicyAdmin.Of(admin));

    // Those of the sites where too few administrators are left for a quorum.
    private async Task<IReadOnlyList<ClusterId>> RejectingClustersAsync(
        StoredRequest stored,
        ImmutableArray<RejectionReport> rejections,
        CancellationToken cancellationToken
    ) =>
        (await policies.OfSitesAsync(grains, stored.Request, cancellationToken))
            .Where(one => one.Policy is { } own && own.Admins.Length - rejections.Count(given => IsOf(own, given.Certificate)) < own.Quorum)
            .SelectMany(one => one.Site.Clusters)
            .ToList();

    private async Task<Outcome<RequestReport>> FindToRejectAsync(
        StoredRequest stored,
        SubmitRequest? submission,
        CancellationToken cancellationToken
    )
    {
        var found = submission is null ? await stored.SettleAsync() : await filing.FileAsync(stored, submission, cancellationToken);
        if (!found.Is(out var report, out var refusal))
            return refusal;
        if (RequestDocument.Parse(report.Request.Span).Refusal is not null)
            return new Refusal(
                RefusalCode.RequestAction,
                $"{stored.Id} is a client's own call, an item of a batch or a replacement: reject the request that administrators approve"
            );
        return stored.Document.CheckTime(time.GetUtcNow()).Then<RequestReport>(_ => report);
    }

    // The request stays open, without an approval that the same administrator gave before.
    private async Task<Answer<RequestReport>> DissentAsync(StoredRequest stored, RequestReport report, PolicyAdmin admin)
    {
        if (stored.Report is null)
            return new Refusal(RefusalCode.RequestUnknown, $"rejecting request {stored.Id} takes several administrators: file it first");
        var gathered = screen.Recall(stored.Approvals);
        if (gathered.Admins.ToList().FindIndex(approver => approver.Identity == admin.Identity) is >= 0 and var place)
            gathered = gathered.Without(place);
        return await stored.SaveAsync(gathered.In(report), gathered.Approvals);
    }

    // Enclaves hear of it first: one of them may know that a change is in force. The approvals stay, since cancellations need them.
    private async Task<Answer<RequestReport>> CloseRejectedAsync(
        StoredRequest stored,
        RequestReport report,
        IReadOnlyList<ClusterId>? rejecting,
        CancellationToken cancellationToken
    )
    {
        var answers = await spread.TellAsync(report, stored.Request);
        var conflicts = answers.Where(told => told.Refusal?.Code == RefusalCode.StateConflict).ToList();

        // One other site alone may lie, to keep a rejected request open.
        var tellers = conflicts.Select(told => otherSites.Of(told.Node.Cluster)).Distinct().ToList();
        if (conflicts is [var late, ..] && (stored.Request.Policies is null || tellers is not [not null]))
            return late.Refusal!;

        // Only an enclave can say that a request which nobody has filed is this cluster's business.
        if (stored.Report is null && answers.All(told => told.Refusal is not null))
            return answers is [var first, ..] ? first.Refusal! : stored.Unknown;

        await spread.ListAsync(stored.Document, rejecting);
        report = await stored.SaveAsync(RejectionDecisions.Close(report));
        var bound = answers.Where(told => rejecting?.Contains(told.Node.Cluster) is not false);
        return report with { Behind = await spread.BehindAsync(bound, cancellationToken) };
    }
}
