using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// One command on one request. It decides, persists, then acts; what an enclave did before a crash is found by asking it again, because a
/// signature is repeatable and everything else names what it replaces. A record is replaced only by who has read it, so two at once lose
/// nothing.
/// </summary>
internal sealed partial class RequestHandling(RequestDesk desk, RequestId id, RequestRecord found)
{
    private RequestRecord _record = found;
    private RequestDocument? _document;

    /// <summary>The request as it is stored; null where it is not.</summary>
    public RequestReport? Report => _record.Report;

    /// <summary>Its approvals.</summary>
    public ImmutableArray<GivenApproval> Approvals => _record.Approvals;

    private RequestDocument Document => _document ??= RecentRequests.Read(Report!.Request.Span).Value;

    private DateTimeOffset Now => desk.Time.GetUtcNow();

    private Refusal Unknown => new(RefusalCode.RequestUnknown, $"there is no request {id}");

    /// <summary>
    /// True where the request is closed, or a new signature that does no harm if another silo makes it too: it uses up no limit and takes
    /// one session at most.
    /// </summary>
    public async ValueTask<bool> NeedsNoOrderAsync(SubmitRequest command, CancellationToken cancellationToken) =>
        Report is { } filed
            ? filed.State != RequestState.Open
            : RecentRequests.Read(command.Request.Span).Is(out _document, out _)
                && _document.Request is SignRequest sign
                && sign is { Clusters: null } or { Subject: not SigningSubject.Document }
                && await desk.Policies.FindAsync(desk.Grains, sign, cancellationToken) is { Rules: null };

    public Answer<RequestReport> Get() => Report is { } report ? RequestDecisions.At(report, Now) : Unknown;

    public async Task<Answer<RequestReport>> SettleAsync() => Report is null ? Unknown : await SettledAsync();

    public async Task<Answer<RequestReport>> SubmitAsync(SubmitRequest command, CancellationToken cancellationToken)
    {
        if (!(await FileAsync(command, cancellationToken)).Is(out var report, out var refusal))
            return refusal;
        if (Report is null)
            await PersistAsync(report);
        return report;
    }

    public async Task<Answer<RequestReport>> ApproveAsync(GivenApproval approval, CancellationToken cancellationToken)
    {
        if (Report is null)
            return Unknown;
        var report = await SettledAsync();
        if (await ClosedAsync(report, cancellationToken) is { } closed)
            return closed;

        if (!(await GatherAsync([approval], cancellationToken)).Is(out var gathered, out var refusal))
            return refusal;
        if (gathered.Approvals != _record.Approvals)
            report = await PersistApprovalsAsync(With(report, gathered), gathered, cancellationToken);
        return report;
    }

    public Task<Answer<RequestReport>> ExecuteAsync(CancellationToken cancellationToken) =>
        LeavingOneJournalAsync(async () =>
        {
            if (Report is null)
                return Unknown;
            var report = await SettledAsync();
            return await ClosedAsync(report, cancellationToken) ?? await CarryOutAsync(report, null, cancellationToken);
        });

    public Task<Answer<RequestReport>> ExecuteApprovedAsync(ExecuteRequest command, CancellationToken cancellationToken) =>
        LeavingOneJournalAsync(async () =>
        {
            if (!(await FileAsync(command.Submission, cancellationToken)).Is(out var report, out var refusal))
                return refusal;
            if (await ClosedAsync(report, cancellationToken) is { } closed)
                return closed;

            var tried = Report is null ? await TryAtOnceAsync(report, command.Approvals, cancellationToken) : null;
            if (tried is { Outcome.Refusal: null })
                return Report!;

            if (!(await GatherAsync(command.Approvals, cancellationToken)).Is(out var gathered, out refusal))
                return refusal;
            if (Report is null || gathered.Approvals != _record.Approvals)
                report = await PersistApprovalsAsync(With(report, gathered), gathered, cancellationToken);

            // What an enclave said of the same approvals holds; of fewer it would say something else.
            return await CarryOutAsync(report, gathered.Approvals.Length == command.Approvals.Length ? tried : null, cancellationToken);
        });

    public async Task<Answer<RequestReport>> WithdrawAsync(SubmitRequest command, string why, CancellationToken cancellationToken)
    {
        if (!(await FileAsync(command, cancellationToken)).Is(out var report, out var refusal))
            return refusal;
        if (report.State == RequestState.Open)
            await PersistAsync(
                report = RequestDecisions.Refuse(report, new Refusal(RefusalCode.WalletConflict, $"the request was withdrawn: {why}"), Now)
            );
        return report;
    }

    private static Answer<RequestReport>? Closed(RequestReport report)
    {
        if (report.State == RequestState.Open)
            return null;
        return RequestDecisions.WhyClosed(report) is { } why ? why : report;
    }

    private static RequestReport With(RequestReport report, Gathered gathered) => report with { Approvers = gathered.Identities };

    private static ImmutableArray<ClusterId> ClustersOf(RequestReport report) =>
        report.Clusters.IsEmpty ? [report.Cluster] : report.Clusters;

    // The request as it stands, or as it is to be stored where it is new.
    private async ValueTask<Outcome<RequestReport>> FileAsync(SubmitRequest command, CancellationToken cancellationToken)
    {
        if (Report is { } filed)
        {
            return RequestDecisions.IsSame(filed, command)
                ? await SettledAsync()
                : new Refusal(RefusalCode.RequestConflict, $"request {id} was filed with other bytes; a new request needs a new id");
        }

        if (_document is null && !RecentRequests.Read(command.Request.Span).Is(out _document, out var malformed))
            return malformed;
        if (_document.Request.Id != id)
            return new Refusal(RefusalCode.RequestMalformed, "the request has another id than the one it was filed under");
        if (!(await FileEvenLateAsync(command, cancellationToken)).Is(out var report, out var refusal))
            return refusal;

        // Whose request it is does not change when its clusters are assigned to others later.
        return await desk.CustomersAsync(ClustersOf(report), cancellationToken) is { IsEmpty: false } customers
            ? report with
            {
                Customers = customers,
            }
            : report;
    }

    private async Task<Outcome<Gathered>> GatherAsync(ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken)
    {
        var gathered = desk.Screen.Recall(_record.Approvals);
        foreach (var approval in approvals)
        {
            var outcome = await desk.Screen.AddAsync(desk.Grains, Document, gathered, approval, cancellationToken);
            if (!outcome.Is(out var next, out var refusal))
                return refusal;
            gathered = next;
        }

        if (gathered.Identities.FirstOrDefault(admin => Report?.IsRejectedBy(admin) is true) is { } rejecter)
            return new Refusal(RefusalCode.ApprovalDuplicate, $"{rejecter} has rejected the request, and can't approve it any more");
        desk.Instruments.OnApproved(gathered.Approvals.Length - _record.Approvals.Length);
        return gathered;
    }

    // A signature under approvals that are at hand is asked for first and stored once, with its result: nobody was told anything before,
    // and a signature is repeatable. The enclave checks the approvals itself; only what it refuses is screened and filed. Null for other
    // actions.
    private async Task<Attempt?> TryAtOnceAsync(
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        if (
            Document.Request is not SignRequest
            || approvals.Length > Approval.Limit
            || KeepersOf(report) is not null
            || await IsSignedByItemAsync(cancellationToken)
        )
            return null;
        var started = desk.Time.GetTimestamp();
        var attempt = await AttemptAsync(report, approvals, cancellationToken);
        if (!attempt.Outcome.Is(out var carried, out _))
            return attempt;

        desk.Instruments.OnApproved(approvals.Length);
        desk.Instruments.OnExecuted(report.Action, null, desk.Time.GetElapsedTime(started));
        await DoneAsync(With(report, desk.Screen.Recall(approvals)) with { Session = attempt.Session }, carried, approvals);
        return attempt;
    }

    private async Task<Answer<RequestReport>> CarryOutAsync(RequestReport report, Attempt? tried, CancellationToken cancellationToken)
    {
        if (report.State != RequestState.Open)
            return await BringLateAsync(report, cancellationToken);
        if (await IsSignedByItemAsync(cancellationToken))
            return await CloseBatchAsync(report, cancellationToken);
        if (KeepersOf(report) is { } keepers && await FollowPaymentAsync(report, keepers, cancellationToken) is { } followed)
            return followed;

        var request = Document.Request;
        var started = desk.Time.GetTimestamp();
        var attempt = await PerformAsync(report, tried, cancellationToken);
        desk.Instruments.OnExecuted(report.Action, attempt.Outcome.Refusal?.Code, desk.Time.GetElapsedTime(started));

        report = report with { Parts = attempt.Parts, Session = attempt.Session, Ceremony = attempt.Ceremony ?? report.Ceremony };
        if (!attempt.Outcome.Is(out var carried, out var refusal))
        {
            if (!attempt.Signatures.IsEmpty)
                report = report with { Signatures = attempt.Signatures };
            await PersistWithSessionAsync(RequestDecisions.Refuse(report, refusal, Now), _record.Approvals);
            LogRefused(desk.Logger, id, report.Action, refusal.Code);
            return refusal;
        }

        await DoneAsync(report, carried, _record.Approvals);
        var isSpread = request is not SignRequest && request.Clusters is null && !SharedKeyExecution.LeavesAllAlike(request);
        if (isSpread || request is ChangePolicyRequest)
            await SynchroniseAsync(cancellationToken);
        return Report!;
    }

    private async Task DoneAsync(RequestReport report, Carried carried, ImmutableArray<GivenApproval> approvals)
    {
        await PersistWithSessionAsync(RequestDecisions.Done(report, carried, Now), approvals);
        if (Document.Request is SignRequest signed)
            desk.Instruments.OnSigned(signed.Cluster);
        LogDone(desk.Logger, id, report.Action, carried.Node);
    }

    // A row of 0.1.0 may lag behind its request.
    private async Task<RequestReport> SettledAsync()
    {
        var report = RequestDecisions.At(Report!, Now);
        if (report != Report || _record.IsListingOnly)
            await PersistAsync(report);
        return report;
    }

    private async Task<RequestReport> PersistApprovalsAsync(RequestReport report, Gathered gathered, CancellationToken cancellationToken)
    {
        var before = desk.Screen.Recall(_record.Approvals).Admins;
        var sites = Document.Request.Policies is null ? null : await SiteTally.OfAsync(desk, Document.Request, cancellationToken);
        var completes = sites is null
            ? await new ApprovalTally(desk, Document.Request, report.Document).CompletesAsync(before, gathered.Admins, cancellationToken)
            : sites.AreEnough(gathered.Admins) && !sites.AreEnough(before);
        report = sites is null ? report : report with { Parts = sites.Lacking(gathered.Admins) };
        await PersistAsync(report, gathered.Approvals, completes);
        return report;
    }

    // A result is known to us alone: no caller's impatience ends a write.
    private async Task PersistAsync(RequestReport report, ImmutableArray<GivenApproval>? approvals = null, bool completes = false)
    {
        var isNew = Report is null;
        var next = _record with { Report = report, Approvals = approvals ?? _record.Approvals };
        _record = await desk.Records.SaveAsync(next with { Events = RequestEvents.Of(_record, next, completes) });
        if (isNew)
            desk.Instruments.OnFiled(report.Action);
    }
}
