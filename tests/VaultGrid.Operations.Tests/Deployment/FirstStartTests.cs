using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Operations.Tests.Deployment;

/// <summary>Silo and relay before the grid has anything: their preflights, their libraries, and a relay that starts first.</summary>
public sealed class FirstStartTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_relay_with_its_own_role_lives_before_any_silo_and_is_ready_on_the_empty_grid()
    {
        Assert.SkipWhen(PostgresServer.Programs is null, "PostgreSQL is not installed (eng/setup test)");
        await using var database = await PostgresServer.StartAsync();
        var owner = await database.CreateDatabaseAsync("grid");
        var health = FreePort.Take();
        await using var grid = LocalVaultGrid.Prepare(new LocalGridOptions { Nodes = 1, Database = owner }, TimeProvider.System);
        var relayFile = Path.Combine(grid.Directory, "relay", "relay.json");
        Edit(grid.SiloFile, settings => settings["Storage"]!["RelayRole"] = "the relays");
        Edit(relayFile, settings =>
        {
            settings["Relay"]!["HealthPort"] = health;
            settings["Relay"]!["Membership"]!["Connection"] = $"{owner};Username=the relays";
        });

        await PreflightAsync(LocalProgram.Silo, grid.SiloFile, 1, "FAILED: rights: VaultGrid:Storage:RelayRole names the relays");
        await PreflightAsync(LocalProgram.Relay, relayFile, 1, "ok: certificate: .*\nFAILED: database: .*does not exist");
        await Command.RunAsync(Path.Combine(PostgresServer.Programs!, "createuser"), ["-h", HostOf(owner), "-U", "postgres", "the relays"]);
        await PreflightAsync(LocalProgram.Relay, relayFile, 0, "warning: rights: no silo has started.*\nok: pool: .*\nok: clock");

        using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{health}") };
        using var relay = Start(LocalProgram.Relay, relayFile);
        try
        {
            await UntilAsync(http, "/health/live", HttpStatusCode.OK);
            await UntilAsync(http, "/health/ready", HttpStatusCode.ServiceUnavailable);
            await grid.RestartAsync(grid.Nodes[0].Id, Token);
            await grid.StartSiloAsync(grid.Silo, Token);
            await UntilAsync(http, "/health/ready", HttpStatusCode.OK);
        }
        finally
        {
            relay.Kill();
        }
    }

    [Theory]
    [InlineData(LocalProgram.Silo)]
    [InlineData(LocalProgram.Relay)]
    public async Task A_server_names_a_broken_library_before_anything_else(string program)
    {
        Assert.SkipUnless(Tool.Has("cc"), "needs a C compiler (package gcc)");
        var folder = Directory.CreateTempSubdirectory("vg-lib-");
        try
        {
            await Command.RunAsync("cc", ["-shared", "-xc", "/dev/null", "-o", "libsodium.so.23"], folder.FullName);

            var result = await Command.RunAsync(
                "env",
                [$"LD_LIBRARY_PATH={folder}", LocalProgram.Find(program), "run", "--config", "none.json"]
            );

            Assert.Equal(1, result.ExitCode);
            Assert.Matches($"^{program}: error: .*sodium.*\n$", result.Error);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task A_silos_preflight_names_an_unwritable_directory_and_a_missing_key()
    {
        await using var grid = LocalVaultGrid.Prepare(new LocalGridOptions { Nodes = 1 }, TimeProvider.System);
        Edit(grid.SiloFile, settings => settings["Storage"]!["Directory"] = Path.Combine(grid.SiloFile, "state"));

        var result = await Command.RunAsync(LocalProgram.Find(LocalProgram.Silo), ["preflight", "--config", grid.SiloFile, "--json"]);

        Assert.Equal(1, result.ExitCode);
        var report = JsonNode.Parse(result.Output)!;
        Assert.Equal("failed", (string?)report["status"]);
        Assert.Equal(
            ["libraries ok", "settings ok", "certificate ok", "storage failed"],
            report["checks"]!.AsArray().Select(check => $"{check!["name"]} {check["status"]}")
        );

        Edit(grid.SiloFile, settings => settings["Relay"]!["KeyFile"] = Path.Combine(grid.Directory, "none.key"));
        await PreflightAsync(LocalProgram.Silo, grid.SiloFile, 1, "FAILED: settings: .*none.key can't be read");
    }

    private static async Task PreflightAsync(string program, string file, int exitCode, string pattern)
    {
        var result = await Command.RunAsync(LocalProgram.Find(program), ["preflight", "--config", file]);
        Assert.Matches(pattern, result.Output + result.Error);
        Assert.Equal(exitCode, result.ExitCode);
    }

    private static Process Start(string program, string file)
    {
        var process = Process.Start(
            new ProcessStartInfo(LocalProgram.Find(program), ["run", "--config", file]) { RedirectStandardError = true }
        )!;
        process.BeginErrorReadLine();
        return process;
    }

    private static void Edit(string file, Action<JsonNode> change)
    {
        var settings = JsonNode.Parse(File.ReadAllText(file))!;
        change(settings["VaultGrid"]!);
        File.WriteAllText(file, settings.ToJsonString());
    }

    private static string HostOf(string connection) => connection.Split(';')[0]["Host=".Length..];

    private static Task UntilAsync(HttpClient http, string path, HttpStatusCode status) =>
        Wait.WhileFaultyAsync(
            $"{path} answers {status}",
            async () => await StatusAsync(http, path) is var last && last != status ? $"it answers '{last}'" : null,
            Timeout,
            TimeSpan.FromMilliseconds(100)
        );

    private static async Task<HttpStatusCode?> StatusAsync(HttpClient http, string path)
    {
        try
        {
            using var answer = await http.GetAsync(new Uri(path, UriKind.Relative), Token);
            return answer.StatusCode;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }
}
