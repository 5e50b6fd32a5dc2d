using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using VaultGrid.Node;
using VaultGrid.Platform;
using VaultGrid.Telemetry;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>What probes and Prometheus see of a platform and of an isolated node.</summary>
public sealed class MonitoringTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_platform_reports_on_its_nodes_and_names_no_user()
    {
        await using var site = new RemoteSite();
        var (alps, _) = (site.AddNode("alps"), site.AddNode("andes"));
        PlatformMonitor? counting = null;
        var north = site.AddPlatform("north", middleware: answer => (peer, call, stop) => counting!.Count(answer)(peer, call, stop));
        using var monitor = counting = new PlatformMonitor(north.Home);
        var port = NewPort();
        await using var serving = await monitor.StartAsync(north.Server, new MonitorOptions(port, null));
        _ = site.Emulate(alps, Token);
        var (laptop, stranger) = (await site.AddDeviceAsync("laptop", "customer"), await site.AddDeviceAsync("stranger", null));
        await RemoteSite.ChangeAsync(laptop, new UserCommand.CreateKey("savings"), alps.Card).Must();
        Refused(RefusalCode.CallerUnauthenticated, await stranger.ListAsync(alps.Card, Token));

        var metrics = await GetAsync(port, "/metrics");
        Assert.Contains("vaultgrid_platform_node_connected{node=\"alps\"} 1", metrics, StringComparison.Ordinal);
        Assert.Contains("vaultgrid_platform_node_connected{node=\"andes\"} 0", metrics, StringComparison.Ordinal);
        Assert.Contains("vaultgrid_platform_node_fault{node=\"andes\"} 0", metrics, StringComparison.Ordinal);
        Assert.Contains("vaultgrid_platform_calls_total{call=\"Enrol\",refusal=\"none\"} 1", metrics, StringComparison.Ordinal);
        Assert.Contains("refusal=\"caller.unauthenticated\"}", metrics, StringComparison.Ordinal);
        Assert.Matches("vaultgrid_platform_connections{} [1-9]", metrics);
        Assert.DoesNotMatch("customer|laptop|savings|server_address", metrics);
        AssertAlertsFind("platform", metrics);

        Assert.Equal("200 {\"status\":\"ready\"}", await GetAsync(port, "/health/ready"));
        Assert.Equal("404 ", await GetAsync(port, "/"));
        await File.WriteAllTextAsync(Path.Combine(site.Folder, "north", "nodes", "torn.card"), "torn", Token);
        Assert.Equal("503 {\"status\":\"grid.unavailable\"}", await GetAsync(port, "/health/ready"));
        Assert.Equal("200 {\"status\":\"live\"}", await GetAsync(port, "/health/live"));
    }

    [Fact]
    public async Task A_nodes_watcher_tells_a_running_a_silent_and_a_faulty_switch_apart()
    {
        using var bench = new Workbench();
        var (report, port) = (Path.Combine(bench.Folder, "report.json"), NewPort());
        using var watcher = new NodeWatcher(report, bench.Time);
        await using var serving = await watcher.StartAsync(new MonitorOptions(port, null));
        const string Detached = "503 {\"status\":\"enclave.detached\"}";
        Assert.Equal(Detached, await GetAsync(port, "/health/ready"));

        // The switch keeps the system's time, so the watcher's clock alone moves below.
        var settings = bench.Settings with { Time = TimeProvider.System };
        using (var driver = new ReportingDriver(new EmulatedDriver(settings), settings, report))
        {
            Assert.True(settings.Directory.Interlock.TryMove(Side.Inner));
            Assert.True(driver.Feed(Side.Inner, Token));
            await Wait.UntilAsync("the report is written", () => File.Exists(report));
            var written = JsonNode.Parse(await File.ReadAllTextAsync(report, Token))!.AsObject();
            Assert.Equal(
                ["written", "isRunning", "hasFault", "cycles", "failedTurns", "lamportKeys", "setAside"],
                written.Select(one => one.Key)
            );
            Assert.True(File.GetUnixFileMode(report).HasFlag(UnixFileMode.OtherRead));

            bench.Time.Advance((DateTimeOffset)written["written"]! - bench.Time.GetUtcNow());
            Assert.Equal("200 {\"status\":\"ready\"}", await GetAsync(port, "/health/ready"));
            var metrics = await GetAsync(port, "/metrics");
            Assert.Matches("vaultgrid_node_lamport_keys{} [1-9]", metrics);
            Assert.Contains("vaultgrid_node_logs_set_aside{} 0", metrics, StringComparison.Ordinal);
            Assert.Contains("vaultgrid_node_running{} 1", metrics, StringComparison.Ordinal);
            Assert.Contains("vaultgrid_node_fault{} 0", metrics, StringComparison.Ordinal);
            AssertAlertsFind("node", metrics);

            bench.Time.Advance(TimeSpan.FromHours(1));
            Assert.Equal(Detached, await GetAsync(port, "/health/ready"));

            File.Delete(settings.Directory.SealingKey);
            Assert.False(driver.Feed(Side.Inner, Token));
        }

        Assert.Equal("503 {\"status\":\"enclave.fault\"}", await GetAsync(port, "/health/ready"));
        Assert.Matches("\"isRunning\":false,\"hasFault\":true,.*\"failedTurns\":1,", await File.ReadAllTextAsync(report, Token));
    }

    [Fact]
    public async Task A_collector_gets_the_metrics_at_the_latest_when_the_service_stops()
    {
        using var collector = new HttpListener();
        var address = new Uri($"http://{NewPort()}/");
        collector.Prefixes.Add(address.ToString());
        collector.Start();
        using var watcher = new NodeWatcher("no-report.json", TimeProvider.System);
        var serving = await watcher.StartAsync(new MonitorOptions(null, address));

        var stopping = Task.Run(async () => await serving!.DisposeAsync(), Token);
        var call = await collector.GetContextAsync().WaitAsync(TimeSpan.FromMinutes(2), Token);
        using var body = new StreamReader(call.Request.InputStream);
        Assert.Equal("/v1/metrics", call.Request.RawUrl);
        Assert.Contains("vaultgrid.node.running", await body.ReadToEndAsync(Token), StringComparison.Ordinal);
        call.Response.Close();
        await stopping;
    }

    [Fact]
    public async Task A_port_in_use_is_named_with_its_option()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        using var watcher = new NodeWatcher("no-report.json", TimeProvider.System);

        var failure = await Assert.ThrowsAsync<IOException>(() => watcher.StartAsync(new((IPEndPoint)taken.LocalEndpoint, null)));

        Assert.StartsWith($"can't listen on {taken.LocalEndpoint} (--monitor)", failure.Message, StringComparison.Ordinal);
    }

    private static IPEndPoint NewPort() => new(IPAddress.Loopback, Testing.FreePort.Take());

    private static void AssertAlertsFind(string service, string metrics)
    {
        var rules = File.ReadAllText(Repository.PathOf("silo-config", "prometheus", "remote-alerts.yaml"));
        var named = Regex.Matches(rules, $"vaultgrid_{service}_[a-z_]+").Select(match => match.Value).ToList();
        Assert.NotEmpty(named);
        Assert.Empty(named.Except(metrics.Split('\n').Select(line => line.Split('{', ' ')[0])));
    }

    private static async Task<string> GetAsync(IPEndPoint port, string path)
    {
        using var http = new HttpClient();
        using var answer = await http.GetAsync(new Uri($"http://{port}{path}"), Token);
        return $"{(int)answer.StatusCode} {await answer.Content.ReadAsStringAsync(Token)}";
    }
}
