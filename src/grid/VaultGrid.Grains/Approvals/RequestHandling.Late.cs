using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Approvals;

/// <content>
/// A site may approve late, for its own holders, a deletion or a replacement that the others have done. So such a request takes approvals
/// and is executed when it is done or has expired, too.
/// </content>
internal sealed partial class RequestHandling
{
    // Null where the request goes on.
    private async ValueTask<Answer<RequestReport>?> ClosedAsync(RequestReport report, CancellationToken cancellationToken)
    {
        if (
            report is not { State: RequestState.Done or RequestState.Expired, Clusters.IsDefaultOrEmpty: false }
            || !await TakesLateApprovalsAsync(cancellationToken)
        )
            return Closed(report);
        _record = await desk.WithoutLapsedAsync(_record, cancellationToken);
        return null;
    }

    private async ValueTask<Outcome<RequestReport>> FileEvenLateAsync(SubmitRequest command, CancellationToken cancellationToken)
    {
        var (now, expires) = (Now, Document.Request.Expires);
        if (now <= expires || !await TakesLateApprovalsAsync(cancellationToken))
            return RequestDecisions.File(Document, command, now);
        return RequestDecisions.File(Document, command, expires).Then<RequestReport>(report => report with { Filed = now, Changed = now });
    }

    // The stored request stays closed as it is: its end has been announced.
    private async Task<Answer<RequestReport>> BringLateAsync(RequestReport report, CancellationToken cancellationToken)
    {
        var attempt = await AttemptAsync(report, _record.Approvals, cancellationToken);
        if (report.State == RequestState.Done)
            return report;
        return attempt.Outcome.Is(out var carried, out var refusal) ? RequestDecisions.Done(report, carried, Now) : refusal;
    }

    private async ValueTask<bool> TakesLateApprovalsAsync(CancellationToken cancellationToken) =>
        Document.Request.Policies is not null && await IsInForceAsync(cancellationToken);

    private async ValueTask<bool> IsInForceAsync(CancellationToken cancellationToken) =>
        Document.Request is (DeleteKeyRequest or RepairShareRequest) and var request
        && await new DoneElsewhere(desk.SharedKeys, desk.Grains).FindAsync(request, Document.Hash, cancellationToken) is not null;
}
