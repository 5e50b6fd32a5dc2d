using VaultGrid.Grains.Custodies;
using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Approvals;

/// <summary>Has a request carried out, and stores what came of it.</summary>
internal sealed partial class RequestExecution(
    IGrainFactory grains,
    RequestAttempts attempts,
    IndirectSigning indirect,
    SessionJournals journals,
    FreezeView freezes,
    OpenChanges changes,
    ApprovedRemovals removals,
    DepositGate gate,
    ApprovalScreen screen,
    ApprovalInstruments instruments,
    TimeProvider time,
    ILogger<ApprovalRequestGrain> logger
)
{
    /// <summary>
    /// Asks for a new signature first, and stores its request once, with the result: nobody was told anything before, and a signature is
    /// repeatable. The enclave checks the approvals itself. A refusal stores nothing. Returns null if the request has to be filed first.
    /// </summary>
    public async Task<Attempt?> TrySignUnfiledAsync(
        StoredRequest stored,
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        if (stored.Report is not null || stored.Request is not SignRequest || approvals.Length > Approval.Limit)
            return null;
        if (await indirect.AppliesAsync(stored, report, cancellationToken))
            return null;

        var started = time.GetTimestamp();
        var attempt = await attempts.MakeAsync(stored, report, approvals, cancellationToken);
        if (!attempt.Outcome.Is(out var carried, out _))
            return attempt;

        instruments.OnApproved(approvals.Length);
        instruments.OnExecuted(report.Action, null, time.GetElapsedTime(started));
        report = report with { Approvers = screen.Recall(approvals).Identities, Session = attempt.Session };
        await SaveDoneAsync(stored, report, carried, approvals);
        return attempt;
    }

    /// <summary>Executes a filed request. <paramref name="tried"/> is an attempt just made with the same approvals, if any.</summary>
    public async Task<Answer<RequestReport>> ExecuteAsync(
        StoredRequest stored,
        RequestReport report,
        Attempt? tried,
        CancellationToken cancellationToken
    )
    {
        if (report.State != RequestState.Open)
            return await ExecuteLateAsync(stored, report, cancellationToken);
        if (await indirect.FollowAsync(stored, report, cancellationToken) is { } followed)
            return followed;
        await removals.ActAsync(stored, cancellationToken);

        var started = time.GetTimestamp();
        var attempt = tried ?? await attempts.MakeAsync(stored, report, stored.Approvals, cancellationToken);
        if (attempt.Outcome.Refusal?.Code == RefusalCode.StateStale)
        {
            // No node that answers has heard the news that the request speaks of; perhaps one has that was passed over.
            await SynchroniseAsync(stored, cancellationToken);
            attempt = await attempts.MakeAsync(stored, report, stored.Approvals, cancellationToken);
        }

        instruments.OnExecuted(report.Action, attempt.Outcome.Refusal?.Code, time.GetElapsedTime(started));

        report = report with { Parts = attempt.Parts, Session = attempt.Session, Ceremony = attempt.Ceremony ?? report.Ceremony };
        if (!attempt.Outcome.Is(out var carried, out var refusal))
        {
            var isOvertaken = refusal.Code == RefusalCode.PolicySuperseded && attempt.Parts.All(part => part.Node is null);
            if (isOvertaken && await changes.SettleAsync(stored, cancellationToken) is { } ended)
                return ended;
            if (!attempt.Signatures.IsEmpty)
                report = report with { Signatures = attempt.Signatures };

            // The node that knows of the key's deletion may be away next time, so only people try that restore again.
            if (stored.Request is RestoreSharedKeyRequest && refusal.Code == RefusalCode.KeyUnknown)
                report = report with { ExecutesWhenApproved = false };
            await journals.SaveWithAsync(stored, RequestDecisions.Refuse(report, refusal, time.GetUtcNow()), stored.Approvals);
            LogRefused(logger, stored.Id, report.Action, refusal.Code);
            return refusal;
        }

        await SaveDoneAsync(stored, report, carried, stored.Approvals);
        if (RequestExecutors.NeedsSynchronisation(stored.Request))
            await SynchroniseAsync(stored, cancellationToken);
        if (stored.Request is not SignRequest)
            await freezes.FollowAsync(stored.Request);
        if (stored.Request is ChangePolicyRequest change)
            await gate.FollowAsync(change, report, cancellationToken);
        return stored.Report!;
    }

    private async Task SaveDoneAsync(StoredRequest stored, RequestReport report, Carried carried, ImmutableArray<GivenApproval> approvals)
    {
        await journals.SaveWithAsync(stored, RequestDecisions.Done(report, carried, time.GetUtcNow()), approvals);
        if (stored.Request is SignRequest signed)
            instruments.OnSigned(signed.Cluster);
        LogDone(logger, stored.Id, report.Action, carried.Node);
    }

    // A site has approved late. The stored request stays closed as it is: its end has been announced.
    private async Task<Answer<RequestReport>> ExecuteLateAsync(
        StoredRequest stored,
        RequestReport report,
        CancellationToken cancellationToken
    )
    {
        var attempt = await attempts.MakeAsync(stored, report, stored.Approvals, cancellationToken);
        if (report.State == RequestState.Done)
            return report;
        return attempt.Outcome.Is(out var carried, out var refusal) ? RequestDecisions.Done(report, carried, time.GetUtcNow()) : refusal;
    }

    // Clusters of other grids see to themselves.
    private async Task SynchroniseAsync(StoredRequest stored, CancellationToken cancellationToken)
    {
        var known = (await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken))
            .Nodes.Select(node => node.Cluster)
            .ToHashSet();
        await Task.WhenAll(
            stored
                .Clusters.Where(known.Contains)
                .Select(cluster => grains.GetGrain<ISynchronisationGrain>(cluster.ToString()).SynchroniseAsync(cancellationToken))
        );
    }

    [LoggerMessage(EventId = 4601, Level = LogLevel.Information, Message = "Request {Request} ({Action}) was carried out by node {Node}")]
    private static partial void LogDone(ILogger logger, RequestId request, string action, NodeId node);

    [LoggerMessage(EventId = 4602, Level = LogLevel.Information, Message = "Request {Request} ({Action}) was refused: {Code}")]
    private static partial void LogRefused(ILogger logger, RequestId request, string action, RefusalCode code);
}
