using Npgsql;
using VaultGrid.Grains.Audit;
using VaultGrid.Silo.Audit;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Grains.Tests.Audit;

/// <summary>Merged logs in a real PostgreSQL.</summary>
public sealed class PostgresAuditStoreTests : AuditStoreTests, IAsyncDisposable
{
    private NpgsqlDataSource? _source;

    public ValueTask DisposeAsync() => _source?.DisposeAsync() ?? ValueTask.CompletedTask;

    internal override async Task<IAuditStore> OpenAsync()
    {
        _source = await SharedPostgres.OpenDatabaseAsync();
        return new AuditStore(new PostgresTables(_source));
    }

    internal override async Task TamperAsync(string sql)
    {
#pragma warning disable CA2100 // Constants of the tests.
        await using var command = _source!.CreateCommand(sql);
#pragma warning restore CA2100
        await command.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
    }
}
