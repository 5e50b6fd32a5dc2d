using System.Globalization;
using Microsoft.Data.Sqlite;

namespace VaultGrid.Exchange;

/// <summary>The exchange's SQLite file. What stands in braces in a statement becomes a parameter.</summary>
internal sealed class Database : IDisposable
{
    private const string Schema = """
        PRAGMA journal_mode = WAL;
        PRAGMA synchronous = FULL;
        CREATE TABLE IF NOT EXISTS address (customer TEXT, account TEXT, address TEXT, PRIMARY KEY (customer, account));
        CREATE TABLE IF NOT EXISTS entry (id TEXT PRIMARY KEY, holder TEXT, account TEXT, asset TEXT, amount TEXT);
        CREATE TABLE IF NOT EXISTS balance (holder TEXT, account TEXT, asset TEXT, amount TEXT, PRIMARY KEY (holder, account, asset));
        CREATE TABLE IF NOT EXISTS feed (id INTEGER PRIMARY KEY CHECK (id = 1), cursor TEXT);
        CREATE TABLE IF NOT EXISTS inbox (id TEXT PRIMARY KEY, event TEXT, verdict TEXT, reason TEXT);
        CREATE TABLE IF NOT EXISTS transfer (id TEXT PRIMARY KEY, booking TEXT);
        CREATE TABLE IF NOT EXISTS freeze (deposit TEXT PRIMARY KEY, version INTEGER, is_frozen INTEGER, moves INTEGER);
        CREATE TABLE IF NOT EXISTS notice (id TEXT PRIMARY KEY, type TEXT, account TEXT, customer TEXT);
        CREATE TABLE IF NOT EXISTS withdrawal (
            id TEXT PRIMARY KEY COLLATE NOCASE, customer TEXT, account TEXT, asset TEXT, amount TEXT, payee TEXT,
            state TEXT, batch TEXT, request TEXT, detail TEXT, payer TEXT, nonce INTEGER, coins TEXT, in_feed INTEGER DEFAULT 0
        );
        CREATE INDEX IF NOT EXISTS withdrawal_state ON withdrawal (state);
        CREATE TABLE IF NOT EXISTS ending (withdrawal TEXT, id TEXT, state TEXT, PRIMARY KEY (withdrawal, id));
        """;

    private readonly Lock _lock = new();
    private readonly SqliteConnection _connection;

    public Database(IOptions<ExchangeOptions> options)
    {
        _connection = new(new SqliteConnectionStringBuilder { DataSource = options.Value.Ledger }.ConnectionString);
        _connection.Open();
        using var command = new SqliteCommand(Schema, _connection);
        command.ExecuteNonQuery();
        LedgerUpgrade.AddColumns(this);
    }

    /// <summary>Runs statements in one transaction, which is on the disk when this returns.</summary>
    public T Commit<T>(Func<T> work)
    {
        lock (_lock)
        {
            using var transaction = _connection.BeginTransaction();
            var result = work();
            transaction.Commit();
            return result;
        }
    }

    /// <summary>Gives the number of rows that it changed.</summary>
    public int Execute(FormattableString sql)
    {
        lock (_lock)
        {
            using var command = Command(sql);
            return command.ExecuteNonQuery();
        }
    }

    /// <summary>Gives each row as its columns' texts; NULL is empty.</summary>
    public List<string[]> Query(FormattableString sql)
    {
        lock (_lock)
        {
            using var command = Command(sql);
            using var reader = command.ExecuteReader();
            var rows = new List<string[]>();
            while (reader.Read())
                rows.Add([
                    .. Enumerable.Range(0, reader.FieldCount).Select(column => reader.IsDBNull(column) ? "" : reader.GetString(column)),
                ]);
            return rows;
        }
    }

    public void Dispose() => _connection.Dispose();

    private SqliteCommand Command(FormattableString sql)
    {
        var command = _connection.CreateCommand();
        object[] names =
        [
            .. sql.GetArguments()
                .Select((value, index) => command.Parameters.AddWithValue($"@p{index}", value ?? DBNull.Value).ParameterName),
        ];
        command.CommandText = string.Format(CultureInfo.InvariantCulture, sql.Format, names);
        return command;
    }
}
