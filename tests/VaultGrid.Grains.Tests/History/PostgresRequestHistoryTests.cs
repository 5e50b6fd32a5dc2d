using System.Globalization;
using Npgsql;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.History;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Grains.Tests.History;

/// <summary>The history in a real PostgreSQL.</summary>
public sealed class PostgresRequestHistoryTests : RequestHistoryTests, IAsyncDisposable
{
    private NpgsqlDataSource? _source;

    public ValueTask DisposeAsync() => _source?.DisposeAsync() ?? ValueTask.CompletedTask;

    internal override async Task<IRequestHistory> OpenAsync()
    {
        _source = await SharedPostgres.OpenDatabaseAsync();
        return new RequestHistory(
            new PostgresHistoryTables(_source, TimeProvider.System),
            new GridStateSerializer(GrainAssemblies.All),
            TimeProvider.System
        );
    }

    internal override async Task FillAsync(int rows) =>
        await RunAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                INSERT INTO request_cluster SELECT 9, i + 1000 FROM generate_series(1, {rows}) i;
                INSERT INTO request_customer SELECT 'acme', i + 1000 FROM generate_series(1, {rows}) i;
                ANALYZE request_cluster, request_customer
                """
            )
        );

    // Rows that were read because no index led past them.
    internal override async Task<long> ReadWhileAsync(Func<Task> change)
    {
        var before = await ReadAsync();
        await change();
        return await ReadAsync() - before;
    }

    // Each session tells what it did when it is told to, and has ended the statement by which it was.
    private async Task<long> ReadAsync()
    {
        await RunAsync("SELECT pg_stat_force_next_flush()");
        return (long)
            (
                await RunAsync(
                    "SELECT sum(seq_tup_read)::bigint FROM pg_stat_user_tables WHERE relname IN ('request_cluster', 'request_customer')"
                )
            )!;
    }

    private async Task<object?> RunAsync(string sql)
    {
#pragma warning disable CA2100 // Constants, and a number.
        await using var command = _source!.CreateCommand(sql);
#pragma warning restore CA2100
        return await command.ExecuteScalarAsync(TestContext.Current.CancellationToken);
    }

    internal override async Task<IRequestHistory> UpgradeAsync()
    {
        await using (var command = _source!.CreateCommand(ReleasedRequests.OlderPostgres))
            await command.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
        await PostgresMigrations.ApplyAsync(_source, TestContext.Current.CancellationToken);
        return new RequestHistory(
            new PostgresHistoryTables(_source, TimeProvider.System),
            new GridStateSerializer(GrainAssemblies.All),
            TimeProvider.System
        );
    }
}
