using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.History;

/// <summary>The request history: one row for each request, and the number of signatures of each key.</summary>
internal sealed class RequestHistory(IHistoryTables tables, IGrainStorageSerializer serializer, TimeProvider time, FeedPulse? pulse = null)
    : IRequestHistory
{
    private readonly RequestWriter _writer = new(tables, serializer, pulse, time);

    public async ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken) =>
        (await tables.FindRowAsync(request.Value, cancellationToken))?.ToRecord(serializer) ?? RequestRecord.None;

    public Task<RequestRecord?> SaveAsync(RequestRecord record) => _writer.SaveAsync(record);

    public async Task<Outcome<HistoryPage>> ListAsync(HistoryQuery query, CancellationToken cancellationToken)
    {
        if (Paging.CheckLimit(query.Limit) is { } invalid)
            return invalid;

        // Positions start at 1.
        if (!Paging.Below(query.After).Is(out var below, out _) || below == 0)
            return Paging.InvalidCursor;
        var rows = await ReportsAsync(HistorySelect.Statement(query, below), cancellationToken);
        var (page, next) = Paging.Cut(rows, query.Limit, row => Paging.CursorOf(row.Position));
        return new HistoryPage([.. page.Select(row => row.Report)], next);
    }

    public Task<IReadOnlyList<RequestId>> ListOpenAsync(
        ClusterId cluster,
        DateTimeOffset expiringBefore,
        int limit,
        CancellationToken cancellationToken
    ) =>
        RequestsAsync(
            new(
                $"SELECT request_id FROM request_history WHERE state = 0 AND expires < @before AND {HistorySelect.InCluster} ORDER BY expires LIMIT @limit",
                ("@cluster", (long)cluster.Number),
                ("@before", expiringBefore.UtcTicks),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public Task<IReadOnlyList<RequestId>> ListExpiredAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        RequestsAsync(
            new(
                """
                SELECT request_id FROM (SELECT request_id, expires FROM request_history ORDER BY position LIMIT @limit) oldest
                WHERE expires < @before
                """,
                ("@before", before.UtcTicks),
                ("@limit", limit)
            ),
            cancellationToken
        );

    public async Task RemoveAsync(RequestId request, CancellationToken cancellationToken)
    {
        var query = new SqlStatement("SELECT position, report FROM request_history WHERE request_id = @id", ("@id", request.Value));
        if (await ReportsAsync(query, cancellationToken) is [var (position, report)])
            await tables.WriteAsync([.. Removal(position, report)], cancellationToken);
    }

    public async Task<long> CountSignaturesAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            "SELECT signatures FROM key_usage WHERE cluster = @cluster AND key = @key",
            ("@cluster", (long)cluster.Number),
            ("@key", key.ToArray())
        );
        return (await tables.ListAsync(query, row => row.GetInt64(0), cancellationToken)).SingleOrDefault();
    }

    // The side tables are indexed by cluster and by customer: to look for a position alone would read all of them, for each request.
    private static IEnumerable<SqlStatement> Removal(long position, RequestReport report)
    {
        (string, object?) at = ("@position", position);
        yield return new("DELETE FROM request_history WHERE position = @position", at);
        foreach (var cluster in HistoryRow.OthersOf(report))
            yield return new("DELETE FROM request_cluster WHERE cluster = @cluster AND position = @position", ("@cluster", cluster), at);
        foreach (var customer in HistoryRow.CustomersOf(report))
            yield return new("DELETE FROM request_customer WHERE customer = @name AND position = @position", ("@name", customer), at);
    }

    private Task<List<(long Position, RequestReport Report)>> ReportsAsync(SqlStatement query, CancellationToken cancellationToken) =>
        tables.ListAsync(query, row => (row.GetInt64(0), HistoryRow.Read(row.GetBlob(1), serializer)), cancellationToken);

    private async Task<IReadOnlyList<RequestId>> RequestsAsync(SqlStatement query, CancellationToken cancellationToken) =>
        await tables.ListAsync(query, row => new RequestId(row.GetGuid(0)), cancellationToken);
}
