using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.History;

/// <summary>The request history in a SQLite file.</summary>
internal sealed class SqliteRequestHistory(string file, IGrainStorageSerializer serializer)
    : SqliteTables(file, "request_history", Steps),
        IRequestHistory
{
    private static readonly string[] Steps =
    [
        """
            CREATE TABLE request_history (
                position INTEGER PRIMARY KEY AUTOINCREMENT,
                request_id TEXT NOT NULL UNIQUE,
                cluster INTEGER NOT NULL,
                state INTEGER NOT NULL,
                caller TEXT NOT NULL,
                changed INTEGER NOT NULL,
                expires INTEGER NOT NULL,
                report BLOB NOT NULL
            ) STRICT;
            CREATE INDEX request_by_cluster ON request_history (cluster, position);
            CREATE INDEX request_by_state ON request_history (state, position);
            CREATE INDEX request_by_caller ON request_history (caller, position);
            CREATE INDEX request_by_cluster_and_state ON request_history (cluster, state, position);
            CREATE INDEX request_by_caller_and_state ON request_history (caller, state, position);
            CREATE INDEX request_open ON request_history (cluster, expires) WHERE state = 0;
            CREATE TABLE key_usage (
                cluster INTEGER NOT NULL,
                key BLOB NOT NULL,
                signatures INTEGER NOT NULL,
                PRIMARY KEY (cluster, key)
            ) STRICT, WITHOUT ROWID;
            """,
        // All but a few requests end as done: a search for those walks the index without the state, and only the few others are indexed by
        // it.
        """
            DROP INDEX request_by_state;
            DROP INDEX request_by_cluster_and_state;
            DROP INDEX request_by_caller_and_state;
            CREATE INDEX request_by_state ON request_history (state, position) WHERE state <> 1;
            CREATE INDEX request_by_cluster_and_state ON request_history (cluster, state, position) WHERE state <> 1;
            CREATE INDEX request_by_caller_and_state ON request_history (caller, state, position) WHERE state <> 1;
            """,
        // The clusters that a request is of besides its first, those of rows that are there already among them; and whose request it was
        // when it was filed.
        """
            CREATE TABLE request_cluster (
                cluster INTEGER NOT NULL,
                position INTEGER NOT NULL,
                PRIMARY KEY (cluster, position)
            ) STRICT, WITHOUT ROWID;
            CREATE TABLE request_customer (
                customer TEXT NOT NULL,
                position INTEGER NOT NULL,
                PRIMARY KEY (customer, position)
            ) STRICT, WITHOUT ROWID;
            INSERT INTO request_cluster (cluster, position)
            SELECT DISTINCT json_extract(shared.value, '$."0"'), request_history.position
            FROM request_history, json_each(CAST(request_history.report AS TEXT), '$.state."16"') shared
            WHERE json_extract(shared.value, '$."0"') <> request_history.cluster;
            DROP INDEX request_open;
            CREATE INDEX request_open ON request_history (expires) WHERE state = 0;
            """,
        // The row is all that is kept of a request. Those that are there have their papers in grain state.
        """
            ALTER TABLE request_history RENAME COLUMN changed TO version;
            ALTER TABLE request_history ADD COLUMN papers BLOB;
            """,
    ];

    private const string OpenSql = """
        SELECT request_id FROM request_history
        WHERE state = 0 AND expires < $before
        AND (cluster = $cluster OR EXISTS (SELECT 1 FROM request_cluster other WHERE other.cluster = $cluster AND other.position = request_history.position))
        ORDER BY expires LIMIT $limit
        """;

    // A silo that runs for longer looks every id up.
    private static readonly TimeSpan Horizon = TimeSpan.FromDays(90);

    private RequestWriter? _writer;
    private WrittenIds? _written;

    private WrittenIds Written => _written ?? LazyInitializer.EnsureInitialized(ref _written, ReadWritten);

    public ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken) =>
        new(
            Written.IsNew(request.Value)
                ? RequestRecord.None
                : Database
                    .Read(session =>
                        session.First(
                            "SELECT version, report, papers FROM request_history WHERE request_id = ?1",
                            static row => new FoundRow(row.Number(0), row.Bytes(1)!, row.Bytes(2)),
                            request.Value.ToString("D")
                        )
                    )
                    ?.ToRecord(serializer)
                    ?? RequestRecord.None
        );

    public Task<RequestRecord?> SaveAsync(RequestRecord record) =>
        LazyInitializer.EnsureInitialized(ref _writer, () => new RequestWriter(serializer, WriteAsync)).SaveAsync(record);

    public Task<Outcome<HistoryPage>> ListAsync(HistoryQuery query, CancellationToken cancellationToken)
    {
        if (HistoryPosition.TryStart(query, out var below).Refusal is { } refusal)
            return Task.FromResult<Outcome<HistoryPage>>(refusal);
        var rows = Database.Read(session =>
        {
            using var reader = session
                .Command(HistorySelect.Sql(query, '$'), Parameters(HistorySelect.Parameters(query, below)))
                .ExecuteReader();
            var found = new List<(long, RequestReport)>();
            while (reader.Read())
                found.Add((reader.GetInt64(0), HistoryRow.Read(reader.GetFieldValue<byte[]>(1), serializer)));
            return found;
        });
        return Task.FromResult<Outcome<HistoryPage>>(HistoryPosition.Page(rows, query.Limit));
    }

    public Task<IReadOnlyList<RequestId>> ListOpenAsync(
        ClusterId cluster,
        DateTimeOffset expiringBefore,
        int limit,
        CancellationToken cancellationToken
    ) =>
        Task.FromResult<IReadOnlyList<RequestId>>(
            Requests(OpenSql, ("$cluster", (long)cluster.Number), ("$before", expiringBefore.UtcTicks), ("$limit", limit))
        );

    public Task<IReadOnlyList<RequestId>> ListExpiredAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<RequestId>>(
            Requests(
                "SELECT request_id FROM (SELECT request_id, expires FROM request_history ORDER BY position LIMIT $limit) WHERE expires < $before",
                ("$before", before.UtcTicks),
                ("$limit", limit)
            )
        );

    public async Task RemoveAsync(RequestId request, CancellationToken cancellationToken)
    {
        var id = request.Value.ToString("D");
        if (
            Database.Read(session =>
                session.First(
                    "SELECT position, report FROM request_history WHERE request_id = ?1",
                    static row => new Found(row.Number(0), row.Bytes(1)!),
                    id
                )
            )
            is not { } found
        )
            return;

        // What stands under whom is indexed by cluster and customer: to look for a position alone would read all of it, for each request,
        // while everybody who writes waits.
        var report = HistoryRow.Read(found.Report, serializer);
        await Database.WriteAsync(session =>
        {
            foreach (var other in HistoryRow.OthersOf(report))
                session.Change("DELETE FROM request_cluster WHERE cluster = ?1 AND position = ?2", other, found.Position);
            foreach (var customer in HistoryRow.CustomersOf(report))
                session.Change("DELETE FROM request_customer WHERE customer = ?1 AND position = ?2", customer, found.Position);
            return session.Change("DELETE FROM request_history WHERE position = ?1", found.Position);
        });
    }

    public Task<long> CountSignaturesAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken) =>
        Task.FromResult(
            Database.Read(session =>
                (long)(
                    session
                        .Command(
                            "SELECT signatures FROM key_usage WHERE cluster = $cluster AND key = $key",
                            ("$cluster", (long)cluster.Number),
                            ("$key", key.ToArray())
                        )
                        .ExecuteScalar()
                    ?? 0L
                )
            )
        );

    private List<RequestId> Requests(string sql, params (string Name, object? Value)[] parameters) =>
        Database.Read(session =>
        {
            using var reader = session.Command(sql, parameters).ExecuteReader();
            var found = new List<RequestId>();
            while (reader.Read())
                found.Add(RequestId.Parse(reader.GetString(0)));
            return found;
        });

    private WrittenIds ReadWritten()
    {
        var horizon = Guid.CreateVersion7(TimeProvider.System.GetUtcNow() + Horizon);
        var highest = Requests(
            "SELECT request_id FROM request_history WHERE request_id < $horizon ORDER BY request_id DESC LIMIT 1",
            ("$horizon", horizon.ToString("D"))
        );
        return new WrittenIds(highest.SingleOrDefault().Value, horizon);
    }

    private Task<HashSet<Guid>> WriteAsync(List<HistoryRow> rows)
    {
        foreach (var row in rows)
            Written.Add(row.RequestId);
        return Database.WriteAsync(session => Write(session, rows));
    }

    private static HashSet<Guid> Write(SqliteSession session, List<HistoryRow> rows)
    {
        var written = rows.FindAll(row => Write(session, row));
        foreach (
            var ((cluster, key), signatures) in written
                .Where(row => row.SignedWith is not null)
                .CountBy(row => (row.Cluster, row.SignedWith!.Value))
        )
        {
            session.Change(
                "INSERT INTO key_usage (cluster, key, signatures) VALUES (?1, ?2, ?3) ON CONFLICT (cluster, key) DO UPDATE SET signatures = signatures + ?3",
                cluster,
                key.ToArray(),
                signatures
            );
        }

        return [.. written.Select(row => row.RequestId)];
    }

    private static bool Write(SqliteSession session, HistoryRow row)
    {
        var id = row.RequestId.ToString("D");
        var written = session.Change(
            """
            INSERT INTO request_history (request_id, cluster, state, caller, version, expires, report, papers) VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)
            ON CONFLICT (request_id) DO UPDATE SET state = ?3, version = ?5, report = ?7, papers = ?8 WHERE version = ?5 - 1
            """,
            id,
            row.Cluster,
            row.State,
            row.Caller,
            row.Version,
            row.Expires,
            row.Report,
            row.Papers
        );
        if (written == 0)
            return false;
        foreach (var other in row.Others)
            session.Change(
                "INSERT OR IGNORE INTO request_cluster (cluster, position) SELECT ?2, position FROM request_history WHERE request_id = ?1",
                id,
                other
            );
        foreach (var customer in row.Customers)
            session.Change(
                "INSERT OR IGNORE INTO request_customer (customer, position) SELECT ?2, position FROM request_history WHERE request_id = ?1",
                id,
                customer
            );
        return true;
    }

    private readonly record struct Found(long Position, byte[] Report);

    private static (string Name, object? Value)[] Parameters(List<(string Name, object Value)> parameters) =>
        [.. parameters.Select(parameter => ("$" + parameter.Name, (object?)parameter.Value))];
}
