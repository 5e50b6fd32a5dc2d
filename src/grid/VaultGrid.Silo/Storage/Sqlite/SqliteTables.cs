using System.Data.Common;

namespace VaultGrid.Silo.Storage.Sqlite;

/// <summary>Tables of one component in a SQLite file: brought up to date when the silo starts, closed with it.</summary>
/// <param name="file">The file; several components may share one.</param>
/// <param name="component">Under which name its steps are counted.</param>
/// <param name="steps">SQL scripts, oldest first; added at the end only.</param>
internal abstract class SqliteTables(string file, string component, IReadOnlyList<string> steps)
    : ISqlTables,
        IHostedService,
        IAsyncDisposable
{
    private SqliteDatabase? _database;

    /// <summary>To be set before the start; null in service.</summary>
    public ICommitGate? Gate { get; set; }

    public bool OrdersWrites => true;

    public SqliteDatabase Database => _database ?? throw new InvalidOperationException($"The tables of '{component}' are not open yet.");

    public Task ReadAsync(SqlStatement query, Func<DbDataReader, bool> read, CancellationToken cancellationToken) =>
        Database.Read(session =>
        {
            using var rows = session.Command(query.Sql, query.Parameters).ExecuteReader();
            while (rows.Read())
            {
                if (!read(rows))
                    break;
            }

            return Task.CompletedTask;
        });

    public Task WriteAsync(IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken) =>
        Database.WriteAsync(session => Run(session, statements));

    public Task<bool> TryWriteAsync(SqlStatement guard, IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken) =>
        Database.WriteAsync(session =>
        {
            if (Run(session, [guard]) == 0)
                return false;
            Run(session, statements);
            return true;
        });

    public virtual async Task StartAsync(CancellationToken cancellationToken)
    {
        _database = SqliteDatabase.Open(file, Gate);
        await SqliteSchema.UpgradeAsync(_database, component, steps);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_database is { } open)
            await open.DisposeAsync();
        _database = null;
    }

    private static int Run(SqliteSession session, IReadOnlyList<SqlStatement> statements) =>
        statements.Sum(statement => session.Command(statement.Sql, statement.Parameters).ExecuteNonQuery());
}
