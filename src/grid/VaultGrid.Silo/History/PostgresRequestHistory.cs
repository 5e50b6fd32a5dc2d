using Npgsql;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.History;

/// <summary>The request history in PostgreSQL (<c>silo-config/postgres</c> has the table).</summary>
internal sealed class PostgresRequestHistory(NpgsqlDataSource source, IGrainStorageSerializer serializer) : IRequestHistory
{
    private const string OpenSql = """
        SELECT request_id FROM request_history
        WHERE state = 0 AND expires < @before
        AND (cluster = @cluster OR EXISTS (SELECT 1 FROM request_cluster other WHERE other.cluster = @cluster AND other.position = request_history.position))
        ORDER BY expires LIMIT @limit
        """;

    private readonly Grouped<Guid, FoundRow?> _finder = new(TimeProvider.System, requests => FindAsync(source, requests));
    private readonly RequestWriter _writer = new(serializer, rows => WriteAsync(source, rows));

    public async ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken) =>
        (await _finder.AskAsync(request.Value).WaitAsync(cancellationToken))?.ToRecord(serializer) ?? RequestRecord.None;

    public Task<RequestRecord?> SaveAsync(RequestRecord record) => _writer.SaveAsync(record);

    public async Task<Outcome<HistoryPage>> ListAsync(HistoryQuery query, CancellationToken cancellationToken)
    {
        if (HistoryPosition.TryStart(query, out var below).Refusal is { } refusal)
            return refusal;
#pragma warning disable CA2100 // Put together from constants; values are parameters.
        await using var command = source.CreateCommand(HistorySelect.Sql(query, '@'));
#pragma warning restore CA2100
        foreach (var (name, value) in HistorySelect.Parameters(query, below))
            command.Parameters.AddWithValue(name, value);

        await using var reader = await command.ExecuteReaderAsync(cancellationToken);
        var rows = new List<(long, RequestReport)>();
        while (await reader.ReadAsync(cancellationToken))
            rows.Add((reader.GetInt64(0), HistoryRow.Read(reader.GetFieldValue<byte[]>(1), serializer)));
        return HistoryPosition.Page(rows, query.Limit);
    }

    public async Task<IReadOnlyList<RequestId>> ListOpenAsync(
        ClusterId cluster,
        DateTimeOffset expiringBefore,
        int limit,
        CancellationToken cancellationToken
    )
    {
        await using var command = source.CreateCommand(OpenSql);
        command.Parameters.Add(new NpgsqlParameter<long>("cluster", cluster.Number));
        command.Parameters.Add(new NpgsqlParameter<long>("before", expiringBefore.UtcTicks));
        command.Parameters.Add(new NpgsqlParameter<int>("limit", limit));
        return await RequestsAsync(command, cancellationToken);
    }

    public async Task<IReadOnlyList<RequestId>> ListExpiredAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken)
    {
        await using var command = source.CreateCommand(
            "SELECT request_id FROM (SELECT request_id, expires FROM request_history ORDER BY position LIMIT @limit) oldest WHERE expires < @before"
        );
        command.Parameters.Add(new NpgsqlParameter<long>("before", before.UtcTicks));
        command.Parameters.Add(new NpgsqlParameter<int>("limit", limit));
        return await RequestsAsync(command, cancellationToken);
    }

    public async Task RemoveAsync(RequestId request, CancellationToken cancellationToken)
    {
        await using var ask = source.CreateCommand("SELECT report FROM request_history WHERE request_id = @id");
        ask.Parameters.Add(new NpgsqlParameter<Guid>("id", request.Value));
        if (await ask.ExecuteScalarAsync(cancellationToken) is not byte[] bytes)
            return;

        // What stands under whom is indexed by cluster and customer: to look for a position alone would read all of it, for each request.
        var report = HistoryRow.Read(bytes, serializer);
        await using var command = source.CreateCommand(
            """
            WITH removed AS (DELETE FROM request_history WHERE request_id = @id RETURNING position),
            others AS (DELETE FROM request_cluster USING removed WHERE cluster = ANY(@others) AND request_cluster.position = removed.position)
            DELETE FROM request_customer USING removed WHERE customer = ANY(@customers) AND request_customer.position = removed.position
            """
        );
        command.Parameters.Add(new NpgsqlParameter<Guid>("id", request.Value));
        command.Parameters.Add(new NpgsqlParameter<long[]>("others", HistoryRow.OthersOf(report)));
        command.Parameters.Add(new NpgsqlParameter<string[]>("customers", HistoryRow.CustomersOf(report)));
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    public async Task<long> CountSignaturesAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken)
    {
        await using var command = source.CreateCommand("SELECT signatures FROM key_usage WHERE cluster = @cluster AND key = @key");
        command.Parameters.Add(new NpgsqlParameter<long>("cluster", cluster.Number));
        command.Parameters.Add(new NpgsqlParameter<byte[]>("key", key.ToArray()));
        return await command.ExecuteScalarAsync(cancellationToken) is long count ? count : 0;
    }

    private static async Task<FoundRow?[]> FindAsync(NpgsqlDataSource source, IReadOnlyList<Guid> requests)
    {
        await using var command = source.CreateCommand("SELECT * FROM find_requests($1)");
        command.Parameters.Add(new NpgsqlParameter<Guid[]> { TypedValue = [.. requests] });
        await using var reader = await command.ExecuteReaderAsync();
        var found = new Dictionary<Guid, FoundRow?>();
        while (await reader.ReadAsync())
            found.Add(reader.GetGuid(0), new FoundRow(reader.GetInt64(1), reader.GetFieldValue<byte[]>(2), reader.GetValue(3) as byte[]));
        return [.. requests.Select(request => found.GetValueOrDefault(request))];
    }

    private static async Task<HashSet<Guid>> WriteAsync(NpgsqlDataSource source, List<HistoryRow> rows)
    {
        await using var command = source.CreateCommand("SELECT write_requests($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)");
        Add(row => row.RequestId);
        Add(row => row.Cluster);
        Add(row => row.State);
        Add(row => row.Caller);
        Add(row => row.Version);
        Add(row => row.Expires);
        Add(row => row.Report);
        Add(row => row.Papers);
        Add(row => row.SignedWith?.ToArray());
        Add(row => string.Join(',', row.Others));
        Add(row => string.Join(',', row.Customers));
        await using var reader = await command.ExecuteReaderAsync();
        await reader.ReadAsync();
        HashSet<Guid> written = [.. reader.GetFieldValue<Guid[]>(0)];

        // The result is sent before the commit is: that one is heard of, well or badly, behind it.
        await reader.NextResultAsync();
        return written;

        void Add<T>(Func<HistoryRow, T> column) =>
            command.Parameters.Add(new NpgsqlParameter<T[]> { TypedValue = [.. rows.Select(column)] });
    }

    private static async Task<IReadOnlyList<RequestId>> RequestsAsync(NpgsqlCommand command, CancellationToken cancellationToken)
    {
        await using var reader = await command.ExecuteReaderAsync(cancellationToken);
        var found = new List<RequestId>();
        while (await reader.ReadAsync(cancellationToken))
            found.Add(new RequestId(reader.GetGuid(0)));
        return found;
    }
}
