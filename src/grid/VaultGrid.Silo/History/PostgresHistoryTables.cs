using Npgsql;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Silo.History;

/// <summary>The history's tables in PostgreSQL. Stored functions find and write a whole group of requests in one round trip.</summary>
internal sealed class PostgresHistoryTables : PostgresTables, IHistoryTables
{
    private readonly Grouped<Guid, FoundRow?> _finder;

    public PostgresHistoryTables(NpgsqlDataSource source, TimeProvider time)
        : base(source) => _finder = new(time, FindRowsAsync);

    public ValueTask<FoundRow?> FindRowAsync(Guid request, CancellationToken cancellationToken) =>
        new(_finder.AskAsync(request).WaitAsync(cancellationToken));

    public async Task<HashSet<Guid>> WriteRowsAsync(List<HistoryRow> rows)
    {
        await using var command = Source.CreateCommand(
            "SELECT write_requests_and_events($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16)"
        );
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
        AddArray(rows.SelectMany((row, index) => row.Events.Select(_ => index + 1)));
        AddOfEvents(news => news.Id);
        AddOfEvents(news => news.Type);
        AddOfEvents(news => news.Audience);
        AddOfEvents(news => news.Occurred);
        await using var reader = await command.ExecuteReaderAsync();
        await reader.ReadAsync();
        HashSet<Guid> written = [.. reader.GetFieldValue<Guid[]>(0)];

        // The result is sent before the commit is: that one is heard of, well or badly, behind it.
        await reader.NextResultAsync();
        return written;

        void Add<T>(Func<HistoryRow, T> column) => AddArray(rows.Select(column));

        void AddOfEvents<T>(Func<HistoryEvent, T> column) => AddArray(rows.SelectMany(row => row.Events).Select(column));

        void AddArray<T>(IEnumerable<T> values) => command.Parameters.Add(new NpgsqlParameter<T[]> { TypedValue = [.. values] });
    }

    private async Task<FoundRow?[]> FindRowsAsync(IReadOnlyList<Guid> requests)
    {
        await using var command = Source.CreateCommand("SELECT * FROM find_requests($1)");
        command.Parameters.Add(new NpgsqlParameter<Guid[]> { TypedValue = [.. requests] });
        await using var reader = await command.ExecuteReaderAsync();
        var found = new Dictionary<Guid, FoundRow?>();
        while (await reader.ReadAsync())
            found.Add(reader.GetGuid(0), new FoundRow(reader.GetInt64(1), reader.GetFieldValue<byte[]>(2), reader.GetValue(3) as byte[]));
        return [.. requests.Select(request => found.GetValueOrDefault(request))];
    }
}
