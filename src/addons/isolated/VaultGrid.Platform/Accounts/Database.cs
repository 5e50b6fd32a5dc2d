using Microsoft.Data.Sqlite;

namespace VaultGrid.Platform;

/// <summary>The platform's SQLite file, which the running platform and its operator's commands use side by side.</summary>
internal sealed class Database : IDisposable
{
    private const int Version = 1;

    private const string Schema = """
        CREATE TABLE users (name TEXT PRIMARY KEY, credit INTEGER, per_day INTEGER);
        CREATE TABLE devices (id TEXT PRIMARY KEY, user TEXT NOT NULL);
        CREATE INDEX devices_of_user ON devices (user);
        CREATE TABLE admissions (user TEXT, device TEXT, PRIMARY KEY (user, device)) WITHOUT ROWID;
        CREATE TABLE invitations (serial TEXT PRIMARY KEY, expires INTEGER NOT NULL);
        CREATE TABLE recordings (id TEXT PRIMARY KEY, day INTEGER NOT NULL);
        CREATE INDEX recordings_of_day ON recordings (day);
        CREATE TABLE usage (
          user TEXT, day INTEGER, requests INTEGER, keys INTEGER, signatures INTEGER, bytes INTEGER, failures INTEGER, recordings INTEGER, cost INTEGER,
          PRIMARY KEY (user, day)) WITHOUT ROWID;
        """;

    private readonly Lock _gate = new();
    private readonly SqliteConnection _connection;
    private readonly Dictionary<string, SqliteCommand> _prepared = [];

    public Database(string path)
    {
        _connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ToString());
        _connection.Open();
        Run("PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL");
        Transact(isFlushed: true, () => Number("PRAGMA user_version") switch
            {
                0 => Run($"{Schema} PRAGMA user_version = {Version}"),
                Version => 0,
                _ => throw new IOException($"a newer version of VaultGrid wrote {path}"),
            });
    }

    /// <summary>All or nothing. What is not flushed outlives the process, and a power cut may take the last of it.</summary>
    public T Transact<T>(bool isFlushed, Func<T> work)
    {
        lock (_gate)
        {
            if (isFlushed)
                Synchronise("FULL");
            Run("BEGIN IMMEDIATE");
            try
            {
                var result = work();
                Run("COMMIT");
                return result;
            }
            catch
            {
                Run("ROLLBACK");
                throw;
            }
            finally
            {
                if (isFlushed)
                    Synchronise("NORMAL");
            }
        }
    }

    /// <summary>Runs a statement with the parameters <c>$1</c>, <c>$2</c>, …; the number of rows that it changed.</summary>
    public int Run(string sql, params object?[] values)
    {
        lock (_gate)
            return Prepare(sql, values).ExecuteNonQuery();
    }

    public long Number(string sql, params object?[] values) => Rows(sql, row => row.GetInt64(0), values).FirstOrDefault();

    public List<T> Rows<T>(string sql, Func<SqliteDataReader, T> read, params object?[] values)
    {
        lock (_gate)
        {
            using var reader = Prepare(sql, values).ExecuteReader();
            var rows = new List<T>();
            while (reader.Read())
                rows.Add(read(reader));
            return rows;
        }
    }

    public void Dispose()
    {
        lock (_gate)
            _connection.Dispose();
    }

    // This pragma acts when it is prepared, so it is prepared each time.
    private void Synchronise(string level)
    {
        using var pragma = new SqliteCommand($"PRAGMA synchronous = {level}", _connection);
        pragma.ExecuteNonQuery();
    }

    private SqliteCommand Prepare(string sql, object?[] values)
    {
        if (!_prepared.TryGetValue(sql, out var command))
            _prepared[sql] = command = new SqliteCommand(sql, _connection);
        command.Parameters.Clear();
        foreach (var (place, value) in values.Index())
            command.Parameters.AddWithValue($"${place + 1}", value ?? DBNull.Value);
        return command;
    }
}
