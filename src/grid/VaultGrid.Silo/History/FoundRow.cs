using Orleans.Storage;
using VaultGrid.Grains.Approvals;

namespace VaultGrid.Silo.History;

/// <summary>What is read of a <see cref="HistoryRow"/> to have its record again.</summary>
internal readonly record struct FoundRow(long Version, byte[] Report, byte[]? Papers)
{
    public RequestRecord ToRecord(IGrainStorageSerializer serializer)
    {
        var report = HistoryRow.Read(Report, serializer);
        var record = new RequestRecord { Version = Version, IsCounted = HistoryRow.HasSigned(report) };
        return Papers is not null && serializer.Deserialize<RequestPapers>(new BinaryData(Papers)) is { } papers
            ? record with
            {
                Report = report with { Request = papers.Request, Document = papers.Document },
                Approvals = papers.Approvals,
                Tried = papers.Tried,
            }
            : record with
            {
                Report = report,
                IsListingOnly = true,
            };
    }
}
