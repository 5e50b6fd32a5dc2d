using VaultGrid.Grains.Audit;
using VaultGrid.Silo.Audit;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Grains.Tests.Audit;

/// <summary>Merged logs in a SQLite file.</summary>
public sealed class SqliteAuditStoreTests : AuditStoreTests, IAsyncDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vga-");
    private SqliteAuditTables? _tables;

    private string File => Path.Combine(_directory.FullName, "audit.db");

    public async ValueTask DisposeAsync()
    {
        if (_tables is not null)
            await _tables.DisposeAsync();
        _directory.Delete(recursive: true);
    }

    internal override async Task<IAuditStore> OpenAsync()
    {
        _tables = new SqliteAuditTables(File);
        await _tables.StartAsync(TestContext.Current.CancellationToken);
        return new AuditStore(_tables);
    }

    internal override async Task TamperAsync(string sql)
    {
        await using var database = SqliteDatabase.Open(File);
        await database.WriteAsync(session => session.Command(sql).ExecuteNonQuery());
    }
}
