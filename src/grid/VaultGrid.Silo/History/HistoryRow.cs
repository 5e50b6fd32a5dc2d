using Orleans.Storage;
using VaultGrid.Grains;

namespace VaultGrid.Silo.History;

/// <summary>A request as its row holds it: what is searched by, and the report in the encoding of grain state, without the request's bytes.</summary>
internal sealed record HistoryRow(
    Guid RequestId, long Cluster, long[] Others, string[] Customers, int State, string Caller, long Changed, long Expires, byte[]? SignedWith, byte[] Report)
{
    public static HistoryRow Of(RequestReport report, IGrainStorageSerializer serializer) => new(
        report.RequestId.Value,
        report.Cluster.Number,
        OthersOf(report),
        CustomersOf(report),
        (int)report.State,
        report.Caller,
        report.Changed.UtcTicks,
        report.Expires.UtcTicks,
        HasSigned(report) ? report.Key?.ToArray() : null,
        serializer.Serialize(report with { Request = default, Document = default }).ToArray());

    /// <summary>The clusters besides its first under which a request stands.</summary>
    public static long[] OthersOf(RequestReport report) =>
        report.Clusters.IsDefaultOrEmpty ? [] : [.. report.Clusters.Where(cluster => cluster != report.Cluster).Select(cluster => (long)cluster.Number).Distinct()];

    /// <summary>The customers under whom it stands.</summary>
    public static string[] CustomersOf(RequestReport report) => report.Customers.IsDefaultOrEmpty ? [] : [.. report.Customers];

    public static RequestReport Read(byte[] report, IGrainStorageSerializer serializer) =>
        serializer.Deserialize<RequestReport>(new BinaryData(report)) ?? throw new InvalidOperationException("A row of the request history is empty.");

    // A document has some of its signatures before it is done.
    private static bool HasSigned(RequestReport report) => report is { Signature: not null } or { Message: not null } or { State: RequestState.Done, Signatures.IsDefaultOrEmpty: false };
}
