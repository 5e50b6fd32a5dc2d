namespace VaultGrid.Grains.Approvals;

internal sealed partial class RequestHandling
{
    /// <summary>
    /// Adds a rejection. With enough of them it tells the enclaves and closes the request; a repetition tells them again.
    /// </summary>
    public async Task<Answer<RequestReport>> RejectAsync(RejectRequest command, CancellationToken cancellationToken)
    {
        if (!(await FindToRejectAsync(command.Submission, cancellationToken)).Is(out var report, out var refusal))
            return refusal;
        var request = Document.Request;
        if (await desk.Policies.FindAsync(desk.Grains, request, own => IsOf(own, command.Certificate), cancellationToken) is not { } policy)
            return new Refusal(RefusalCode.StateStale, "the request names a policy that is not in force, or that no node tells now");

        var check = await desk.Screen.RejectionCheckAsync(desk.Grains, Document, policy, cancellationToken);
        if (!check.CheckOne(new Rejection(command.Certificate, command.Signature, command.Reason)).Is(out var admin, out refusal))
            return refusal;
        var sites = request.Policies is null ? null : await SiteTally.OfAsync(desk, request, cancellationToken);
        var hasQuorum = sites?.AreEnough(desk.Screen.Recall(_record.Approvals).Admins) ?? (_record.Approvals.Length >= policy.Quorum);

        // Nodes may have begun while a lapsed approval still counted.
        if (RejectionDecisions.WhyTooLate(report, request, hasQuorum || _record.HasLapsed, wasSent: _record.Tried is not null) is { } late)
            return late;

        // An earlier rejecter may have been revoked since, and enclaves take no set with one that doesn't count.
        bool IsPeer(RejectionReport other) => request.Policies is null || IsOf(policy, other.Certificate);
        var rejections = (report.Rejections ?? []).RemoveAll(earlier =>
            IsPeer(earlier) && check.CheckOne(earlier.Signed()).Refusal is not null
        );
        if (rejections.Where(IsPeer).All(earlier => earlier.By != admin.Identity))
            rejections = rejections.Add(new RejectionReport(admin.Identity, command.Reason, Now, command.Certificate, command.Signature));
        report = report with { Rejections = rejections, Changed = Now.NotBefore(report.Changed) };
        if (rejections.Count(IsPeer) < check.Needed)
            return await DissentAsync(report, admin);
        var rejecting = request.Policies is null ? null : await RejectingClustersAsync(rejections, cancellationToken);
        if (rejecting is null || sites?.AreEnoughWithout(rejecting) is false)
            return await CloseRejectedAsync(report, rejecting, cancellationToken);

        // A site's rejection binds only its own holders, and the others are still enough.
        _ = await desk.Rejections.TellAsync(report, request);
        await desk.Rejections.ListAsync(Document, rejecting);
        return await DissentAsync(report, admin);
    }

    private bool IsOf(KeyPolicy policy, ReadOnlyMemory<byte> certificate) =>
        desk.SharedKeys.Authorities.Certificates.Parse(certificate.Span).Is(out var admin, out _) && policy.Lists(PolicyAdmin.Of(admin));

    // Those of the sites where too few administrators are left for a quorum.
    private async Task<IReadOnlyList<ClusterId>> RejectingClustersAsync(
        ImmutableArray<RejectionReport> rejections,
        CancellationToken cancellationToken
    ) =>
        (await desk.Policies.OfSitesAsync(desk.Grains, Document.Request, cancellationToken))
            .Where(one => one.Policy is { } own && own.Admins.Length - rejections.Count(given => IsOf(own, given.Certificate)) < own.Quorum)
            .SelectMany(one => one.Site.Clusters)
            .ToList();

    private async Task<Outcome<RequestReport>> FindToRejectAsync(SubmitRequest? submission, CancellationToken cancellationToken)
    {
        if (submission is null && Report is null)
            return Unknown;
        Outcome<RequestReport> found = submission is null ? await SettledAsync() : await FileAsync(submission, cancellationToken);
        if (!found.Is(out var report, out var refusal))
            return refusal;
        if (RequestDocument.Parse(report.Request.Span).Refusal is not null)
            return new Refusal(
                RefusalCode.RequestAction,
                $"{id} is a client's own call, an item of a batch or a replacement: reject the request that administrators approve"
            );
        return Document.CheckTime(Now).Then<RequestReport>(_ => report);
    }

    // The request stays open, without an approval that the same administrator gave before.
    private async Task<Answer<RequestReport>> DissentAsync(RequestReport report, PolicyAdmin admin)
    {
        if (Report is null)
            return new Refusal(RefusalCode.RequestUnknown, $"rejecting request {id} takes several administrators: file it first");
        var gathered = desk.Screen.Recall(_record.Approvals);
        if (gathered.Admins.ToList().FindIndex(approver => approver.Identity == admin.Identity) is >= 0 and var place)
            gathered = gathered.Without(place);
        await PersistAsync(report = With(report, gathered), gathered.Approvals);
        return report;
    }

    // Enclaves hear of it first: one of them may know that a change is in force. The approvals stay, since cancellations need them.
    private async Task<Answer<RequestReport>> CloseRejectedAsync(
        RequestReport report,
        IReadOnlyList<ClusterId>? rejecting,
        CancellationToken cancellationToken
    )
    {
        var answers = await desk.Rejections.TellAsync(report, Document.Request);
        var conflicts = answers.Where(told => told.Refusal?.Code == RefusalCode.StateConflict).ToList();

        // One other site alone may lie, to keep a rejected request open.
        var tellers = conflicts.Select(told => desk.SharedKeys.Sites.Of(told.Node.Cluster)).Distinct().ToList();
        if (conflicts is [var late, ..] && (Document.Request.Policies is null || tellers is not [not null]))
            return late.Refusal!;

        // Only an enclave can say that a request which nobody has filed is this cluster's business.
        if (Report is null && answers.All(told => told.Refusal is not null))
            return answers is [var first, ..] ? first.Refusal! : Unknown;

        await desk.Rejections.ListAsync(Document, rejecting);
        await PersistAsync(report = RejectionDecisions.Close(report));
        var bound = answers.Where(told => rejecting?.Contains(told.Node.Cluster) is not false);
        return report with { Behind = await desk.Rejections.BehindAsync(bound, cancellationToken) };
    }
}
