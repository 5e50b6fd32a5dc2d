using System.Globalization;
using Npgsql;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Testing.Postgres;

[assembly: AssemblyFixture(typeof(VaultGrid.Grains.Tests.SharedPostgres))]

namespace VaultGrid.Grains.Tests;

/// <summary>The one PostgreSQL of a test run, started by the first test that asks, with a database for each.</summary>
public sealed class SharedPostgres : IAsyncDisposable
{
    private static Lazy<Task<PostgresServer>> s_server = Unstarted();
    private static int s_databases;

    internal static async Task<string> CreateDatabaseAsync() =>
        await (await s_server.Value).CreateDatabaseAsync(
            string.Create(CultureInfo.InvariantCulture, $"grains_{Interlocked.Increment(ref s_databases)}")
        );

    /// <summary>A new database with everything that silos want in it.</summary>
    internal static async Task<NpgsqlDataSource> OpenDatabaseAsync()
    {
        var source = NpgsqlDataSource.Create(await CreateDatabaseAsync());
        await PostgresMigrations.ApplyAsync(source, TestContext.Current.CancellationToken);
        return source;
    }

    public async ValueTask DisposeAsync()
    {
        // `make mistakes` has many runs in one process.
        var server = Interlocked.Exchange(ref s_server, Unstarted());
        if (server.IsValueCreated)
            await (await server.Value).DisposeAsync();
    }

    private static Lazy<Task<PostgresServer>> Unstarted() => new(() => PostgresServer.StartAsync());
}
