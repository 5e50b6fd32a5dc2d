using VaultGrid.Grains.Custodies;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// A request's row during one command. A row is replaced only by whoever has read it, so two commands at once lose nothing.
/// </summary>
internal sealed class StoredRequest(
    RequestId id,
    RequestRecord found,
    RequestRecords records,
    FiledChangeList changes,
    ApprovalInstruments instruments,
    TimeProvider time
) : ITriedNode
{
    private RequestDocument? _document;

    public RequestId Id => id;

    public RequestRecord Record { get; private set; } = found;

    /// <summary>Null until the request is filed.</summary>
    public RequestReport? Report => Record.Report;

    public ImmutableArray<GivenApproval> Approvals => Record.Approvals;

    /// <summary>Known once the request is filed, or <see cref="Parse"/> has read it.</summary>
    public RequestDocument Document => _document ??= RecentRequests.Read(Report!.Request.Span).Value;

    public Request Request => Document.Request;

    public ImmutableArray<ClusterId> Clusters => Request.Clusters?.All ?? [Request.Cluster];

    /// <summary>The sessions whose journals this command has to keep or remove.</summary>
    public List<Hash256> Sessions { get; } = [];

    public Refusal Unknown => new(RefusalCode.RequestUnknown, $"there is no request {id}");

    NodeId? ITriedNode.Node => Record.Tried;

    /// <summary>Reads a request that isn't filed yet.</summary>
    public Outcome<RequestDocument> Parse(SubmitRequest command)
    {
        if (_document is null && !RecentRequests.Read(command.Request.Span).Is(out _document, out var malformed))
            return malformed;
        return _document;
    }

    /// <summary>The request as it stands now. Writes nothing.</summary>
    public Answer<RequestReport> Get() => Report is { } report ? RequestDecisions.At(report, time.GetUtcNow()) : Unknown;

    /// <summary>The same, but stores an expiry, and rewrites a row of 0.1.0, which may lag behind its request.</summary>
    public async Task<Outcome<RequestReport>> SettleAsync()
    {
        if (Report is null)
            return Unknown;
        var report = RequestDecisions.At(Report, time.GetUtcNow());
        if (report != Report || Record.IsListingOnly)
            await SaveAsync(report);
        return report;
    }

    public async ValueTask DropLapsedAsync(LapsedApprovals lapsed, CancellationToken cancellationToken) =>
        Record = await lapsed.RemoveFromAsync(Record, cancellationToken);

    /// <summary>Writes the row with its events, and returns the report. It can't be cancelled: nobody else may know the result.</summary>
    public async Task<RequestReport> SaveAsync(
        RequestReport report,
        ImmutableArray<GivenApproval>? approvals = null,
        bool completes = false
    )
    {
        var isNew = Report is null;
        if (isNew)
            await changes.AddAsync(Request, CancellationToken.None);
        var next = Record with { Report = report, Approvals = approvals ?? Approvals };
        Record = await records.SaveAsync(next with { Events = RequestEvents.Of(Record, next, completes) });
        if (isNew)
            instruments.OnFiled(report.Action);
        return report;
    }

    async Task ITriedNode.SaveAsync(NodeId node) => Record = await records.SaveAsync(Record with { Tried = node });
}
