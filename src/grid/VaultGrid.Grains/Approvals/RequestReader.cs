namespace VaultGrid.Grains.Approvals;

/// <summary>Reads requests without their grains.</summary>
internal sealed class RequestReader(
    RequestRecords records,
    LapsedApprovals lapsed,
    FiledChangeList changes,
    ApprovalInstruments instruments,
    TimeProvider time
)
{
    /// <summary>Reads a request's record, for one command.</summary>
    public async ValueTask<StoredRequest> OpenAsync(RequestId request, CancellationToken cancellationToken) =>
        new(request, await FindAsync(request, cancellationToken), records, changes, instruments, time);

    /// <summary>A request's record: while it is open, with the approvals that still count; afterwards as it ended.</summary>
    public async ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken)
    {
        var record = await records.FindAsync(request, cancellationToken);
        return record.Report is { State: RequestState.Open } ? await lapsed.RemoveFromAsync(record, cancellationToken) : record;
    }

    /// <summary>The same for a page of the history, whose rows have no certificates.</summary>
    public async Task<HistoryPage> RecountAsync(HistoryPage page, CancellationToken cancellationToken)
    {
        var rows = ImmutableArray.CreateBuilder<RequestReport>(page.Requests.Length);
        foreach (var row in page.Requests)
        {
            rows.Add(
                row is { State: RequestState.Open, Approvers.IsEmpty: false }
                && await FindAsync(row.RequestId, cancellationToken) is { HasLapsed: true, Report: { } now }
                    ? row with
                    {
                        Approvers = now.Approvers,
                        Parts = now.Parts,
                    }
                    : row
            );
        }

        return page with
        {
            Requests = rows.MoveToImmutable(),
        };
    }
}
