using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.History;

/// <summary>The history's tables in SQLite. Requests are found and written by prepared statements, straight at the library.</summary>
internal sealed class SqliteHistoryTables(string file, TimeProvider time)
    : SqliteTablesWithFeed(file, "request_history", Steps),
        IHistoryTables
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

    // A silo that runs for longer looks every id up.
    private static readonly TimeSpan Horizon = TimeSpan.FromDays(90);

    private WrittenIds? _written;

    private WrittenIds Written => _written ?? LazyInitializer.EnsureInitialized(ref _written, ReadWritten);

    public ValueTask<FoundRow?> FindRowAsync(Guid request, CancellationToken cancellationToken) =>
        new(Written.IsNew(request) ? null : Database.Read(session => Find(session, request)));

    public Task<HashSet<Guid>> WriteRowsAsync(List<HistoryRow> rows)
    {
        foreach (var row in rows)
            Written.Add(row.RequestId);
        return Database.WriteAsync(session => Write(session, rows));
    }

    private WrittenIds ReadWritten()
    {
        var horizon = Guid.CreateVersion7(time.GetUtcNow() + Horizon);
        var highest = Database.Read(session =>
            session
                .Command("SELECT max(request_id) FROM request_history WHERE request_id < @horizon", ("@horizon", horizon))
                .ExecuteScalar()
        );
        return new WrittenIds(highest is string id ? Guid.Parse(id) : Guid.Empty, horizon);
    }

    private static FoundRow? Find(SqliteSession session, Guid request) =>
        session.First(
            "SELECT version, report, papers FROM request_history WHERE request_id = ?1",
            static row => new FoundRow(row.Number(0), row.Bytes(1)!, row.Bytes(2)),
            request.ToString("D")
        );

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
        foreach (var news in row.Events)
            session.Change(
                "INSERT INTO event_feed (id, type, audience, version, occurred, record) VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
                news.Id,
                news.Type,
                news.Audience,
                row.Version,
                news.Occurred,
                row.Report
            );
        return true;
    }
}
