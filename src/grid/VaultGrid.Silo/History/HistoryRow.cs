using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.Events;

namespace VaultGrid.Silo.History;

/// <summary>
/// A request as its row holds it: what is searched by, then the report that listings show and its papers, both in the encoding of grain
/// state.
/// </summary>
internal sealed record HistoryRow(
    Guid RequestId,
    long Cluster,
    long[] Others,
    string[] Customers,
    int State,
    string Caller,
    long Version,
    long Expires,
    Hash256? SignedWith,
    byte[] Report,
    byte[] Papers,
    HistoryEvent[] Events
)
{
    /// <summary>
    /// The row that follows the one a record was read from. <see cref="SignedWith"/> is the key that it is yet to be counted for.
    /// </summary>
    public static HistoryRow After(RequestRecord record, IGrainStorageSerializer serializer, DateTimeOffset now)
    {
        var report = record.Report ?? throw new ArgumentException("Only what was filed is stored.", nameof(record));

        // PostgreSQL has no such text, and would refuse the rows of everybody in the same group.
        if (report.Caller.Contains('\0', StringComparison.Ordinal))
            throw new ArgumentException("A caller's name has a NUL.", nameof(record));
        return new HistoryRow(
            report.RequestId.Value,
            report.Cluster.Number,
            OthersOf(report),
            CustomersOf(report),
            (int)report.State,
            report.Caller,
            record.Version + 1,
            report.Expires.UtcTicks,
            HasSigned(report) && !record.IsCounted ? report.Key : null,
            serializer.Serialize(report with { Request = default, Document = default }).ToArray(),
            serializer.Serialize(new RequestPapers(report.Request, report.Document, record.Approvals, record.Tried)).ToArray(),
            [.. record.Events.Select(type => new HistoryEvent(EventRows.NewId(), type, EventAudience.Of(report), now.UtcTicks))]
        );
    }

    /// <summary>The clusters besides its first under which a request stands.</summary>
    public static long[] OthersOf(RequestReport report) =>
        report.Clusters.IsDefaultOrEmpty
            ? []
            : [.. report.Clusters.Where(cluster => cluster != report.Cluster).Select(cluster => (long)cluster.Number).Distinct()];

    /// <summary>The customers under whom it stands.</summary>
    public static string[] CustomersOf(RequestReport report) => report.Customers.IsDefaultOrEmpty ? [] : [.. report.Customers];

    public static RequestReport Read(byte[] report, IGrainStorageSerializer serializer) =>
        serializer.Deserialize<RequestReport>(new BinaryData(report))
        ?? throw new InvalidOperationException("A row of the request history is empty.");

    /// <summary>Whether it counts as a signature; a document has some before it is done.</summary>
    public static bool HasSigned(RequestReport report) =>
        report is { Signature: not null } or { Message: not null } or { State: RequestState.Done, Signatures.IsDefaultOrEmpty: false };
}

/// <summary>An event that is written with a row. Its version and its record are the row's version and report.</summary>
internal readonly record struct HistoryEvent(string Id, string Type, string Audience, long Occurred);
