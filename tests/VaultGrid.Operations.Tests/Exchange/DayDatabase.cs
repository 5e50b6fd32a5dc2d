using System.Data.Common;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>The grid's PostgreSQL, and all the backups that were made of it.</summary>
internal sealed class DayDatabase(PostgresServer server, string connection, string folder) : IAsyncDisposable
{
    private const string Name = "grid";

    public string Connection => connection;

    /// <summary>How many there are. Those from before a restore stay, also if they are newer than what was restored.</summary>
    public int Backups { get; private set; }

    public static async Task<DayDatabase> StartAsync(string folder)
    {
        var server = await PostgresServer.StartAsync();
        return new DayDatabase(server, await server.CreateDatabaseAsync(Name), folder);
    }

    /// <summary>Dumps it while the silos work.</summary>
    public Task BackUpAsync() => RunAsync("pg_dump", "--format=custom", "--compress=0", $"--file={FileOf(Backups++)}", Name);

    public async Task RestoreAsync(int backup)
    {
        await RunAsync("dropdb", "--force", Name);
        await server.CreateDatabaseAsync(Name);
        await RunAsync("pg_restore", "--single-transaction", $"--dbname={Name}", FileOf(backup));
    }

    public ValueTask DisposeAsync() => server.DisposeAsync();

    private string FileOf(int backup) => Path.Combine(folder, $"backup-{backup}.dump");

    private async Task RunAsync(string program, params string[] arguments)
    {
        var parts = new DbConnectionStringBuilder { ConnectionString = connection };
        string[] login = [$"--host={parts["Host"]}", $"--username={parts["Username"]}"];
        var (exit, _, error) = await Command.RunAsync(Path.Combine(PostgresServer.Programs!, program), [.. login, .. arguments]);
        Assert.True(exit == 0, $"{program}: {error}");
    }
}
