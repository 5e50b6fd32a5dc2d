using System.Diagnostics;

namespace VaultGrid.Testing.Postgres;

/// <summary>A real PgBouncer in transaction mode, at a Unix socket. It hands each transaction to the next session in turn.</summary>
public sealed class PgBouncer : IAsyncDisposable
{
    private const string Program = "/usr/sbin/pgbouncer";

    private readonly DirectoryInfo _directory;
    private readonly Process _process;

    private PgBouncer(DirectoryInfo directory, Process process) => (_directory, _process) = (directory, process);

    public static bool IsInstalled => File.Exists(Program);

    public static async Task<PgBouncer> StartAsync(PostgresServer server)
    {
        var directory = await PostgresServer.MakeDirectoryAsync();
        var settings = Path.Combine(directory.FullName, "pgbouncer.ini");
        await File.WriteAllTextAsync(
            settings,
            $"""
            [databases]
            * = host={server.Host} user=postgres
            [pgbouncer]
            unix_socket_dir = {directory.FullName}
            listen_port = 5432
            auth_type = any
            pool_mode = transaction
            server_round_robin = 1
            server_login_retry = 1
            """
        );

        var process = PostgresServer.Start(Program, ["--quiet", settings], unprivileged: true);
        await Wait.UntilAsync("PgBouncer listens", () => File.Exists(Path.Combine(directory.FullName, ".s.PGSQL.5432")));
        return new(directory, process);
    }

    public string UrlOf(string database) => $"postgres://postgres@{Uri.EscapeDataString(_directory.FullName)}/{database}";

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _directory.Delete(recursive: true);
    }
}
