using Orleans.Storage;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.History;

/// <summary>A silo's one writer of requests: one commit for all that wait, and each is answered after it.</summary>
internal sealed class RequestWriter(IHistoryTables tables, IGrainStorageSerializer serializer, FeedPulse? pulse, TimeProvider time)
{
    // Of two for one request the first wins, as it would have a moment earlier.
    private readonly Grouped<HistoryRow, bool> _rows = new(time, async rows =>
    {
        var written = await tables.WriteRowsAsync([.. rows.DistinctBy(row => row.RequestId)]);
        pulse?.Beat();
        return [.. rows.Select(row => written.Remove(row.RequestId))];
    });

    /// <inheritdoc cref="IRequestHistory.SaveAsync"/>
    public async Task<RequestRecord?> SaveAsync(RequestRecord record)
    {
        var row = HistoryRow.After(record, serializer, time.GetUtcNow());
        return await _rows.AskAsync(row, row.Report.Length + row.Papers.Length)
            ? record with
            {
                Version = row.Version,
                IsCounted = record.IsCounted || row.SignedWith is not null,
                IsListingOnly = false,
                Events = [],
            }
            : null;
    }
}
