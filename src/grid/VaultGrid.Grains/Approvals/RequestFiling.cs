using VaultGrid.Grains.Custodies;
using VaultGrid.Grains.Customers;

namespace VaultGrid.Grains.Approvals;

/// <summary>Decides whether a request may be filed, and whether a filed one still takes commands.</summary>
internal sealed class RequestFiling(
    IGrainFactory grains,
    RequestExecutors executors,
    LapsedApprovals lapsed,
    RightsView rights,
    TimeProvider time
)
{
    /// <summary>The request as it stands, or as its caller has to store it if it is new.</summary>
    public async ValueTask<Outcome<RequestReport>> FileAsync(
        StoredRequest stored,
        SubmitRequest command,
        CancellationToken cancellationToken
    )
    {
        if (stored.Report is { } filed)
        {
            return RequestDecisions.IsSame(filed, command)
                ? await stored.SettleAsync()
                : new Refusal(RefusalCode.RequestConflict, $"request {stored.Id} was filed with other bytes; a new request needs a new id");
        }

        if (!stored.Parse(command).Is(out var document, out var refusal))
            return refusal;
        if (document.Request.Id != stored.Id)
            return new Refusal(RefusalCode.RequestMalformed, "the request has another id than the one it was filed under");
        if (!(await NewReportAsync(document, command, cancellationToken)).Is(out var report, out refusal))
            return refusal;

        // Whose request it is does not change when its clusters are assigned to others later.
        var customers = await CustomersAsync(stored.Clusters, cancellationToken);
        return customers.IsEmpty ? report : report with { Customers = customers };
    }

    /// <summary>The final answer of a closed request. Returns null if it still takes approvals and may be executed.</summary>
    public async ValueTask<Answer<RequestReport>?> ClosedAsync(
        StoredRequest stored,
        RequestReport report,
        CancellationToken cancellationToken
    )
    {
        if (report.State == RequestState.Open)
            return null;
        if (
            report is { State: RequestState.Done or RequestState.Expired, Clusters.IsDefaultOrEmpty: false }
            && await TakesLateApprovalsAsync(stored.Document, cancellationToken)
        )
        {
            await stored.DropLapsedAsync(lapsed, cancellationToken);
            return null;
        }

        return RequestDecisions.WhyClosed(report) is { } why ? why : report;
    }

    private async ValueTask<Outcome<RequestReport>> NewReportAsync(
        RequestDocument document,
        SubmitRequest command,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var expires = document.Request.Expires;
        if (now <= expires || !await TakesLateApprovalsAsync(document, cancellationToken))
            return RequestDecisions.File(document, command, now);
        return RequestDecisions.File(document, command, expires).Then<RequestReport>(report => report with { Filed = now, Changed = now });
    }

    // A site may approve late, for its own holders, a deletion or a replacement that the others have done.
    private async ValueTask<bool> TakesLateApprovalsAsync(RequestDocument document, CancellationToken cancellationToken) =>
        document.Request.Policies is not null && await executors.IsInForceAsync(document, cancellationToken);

    private async ValueTask<ImmutableArray<string>> CustomersAsync(
        ImmutableArray<ClusterId> clusters,
        CancellationToken cancellationToken
    ) =>
        (await rights.GetAsync(cancellationToken)).Document is { } document
            ? Assignments.CustomersOf(Assignments.In(document), clusters)
            : (await grains.GetGrain<ICustomersGrain>(IGridGrain.Key).OfAsync(new AssignedClusters(clusters), cancellationToken)).Customers;
}
