using SQLitePCL;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.History;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Grains.Tests.History;

/// <summary>The history in a SQLite file.</summary>
public sealed class SqliteRequestHistoryTests : RequestHistoryTests, IAsyncDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vgh-");
    private const int StepsAtOnce = 1000;

    private SqliteHistoryTables? _tables;

    private string File => Path.Combine(_directory.FullName, "history.db");

    public async ValueTask DisposeAsync()
    {
        if (_tables is not null)
            await _tables.DisposeAsync();
        _directory.Delete(recursive: true);
    }

    internal override async Task<long> ReadWhileAsync(Func<Task> change)
    {
        await using var database = SqliteDatabase.Open(File);
        var steps = 0L;
        await database.WriteAsync(session => Watch(session, Count));
        await change();
        await database.WriteAsync(session => Watch(session, null));
        return steps;

        int Count(object _)
        {
            steps += StepsAtOnce;
            return 0;
        }

        static bool Watch(SqliteSession session, delegate_progress? step)
        {
            raw.sqlite3_progress_handler(session.Connection.Handle, StepsAtOnce, step, null);
            return true;
        }
    }

    internal override async Task FillAsync(int rows)
    {
        await using var database = SqliteDatabase.Open(File);
        foreach (var (table, owner) in ((string, string)[])[("request_cluster", "9"), ("request_customer", "'acme'")])
        {
            await database.WriteAsync(session =>
                session
                    .Command(
                        $"INSERT INTO {table} WITH RECURSIVE number(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM number WHERE i < $rows) SELECT {owner}, i + 1000 FROM number",
                        ("$rows", rows)
                    )
                    .ExecuteNonQuery()
            );
        }
    }

    internal override async Task<IRequestHistory> OpenAsync()
    {
        _tables = new SqliteHistoryTables(File, TimeProvider.System);
        await _tables.StartAsync(TestContext.Current.CancellationToken);
        return new RequestHistory(_tables, new GridStateSerializer(GrainAssemblies.All), TimeProvider.System);
    }

    internal override async Task<IRequestHistory> UpgradeAsync()
    {
        await _tables!.DisposeAsync();
        await using (var database = SqliteDatabase.Open(File))
        {
            await database.WriteAsync(session =>
                session
                    .Command($"{ReleasedRequests.OlderTables} UPDATE schema_version SET version = 2 WHERE component = 'request_history'")
                    .ExecuteNonQuery()
            );
        }

        return await OpenAsync();
    }
}
