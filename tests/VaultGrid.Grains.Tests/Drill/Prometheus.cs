using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace VaultGrid.Grains.Tests.Drill;

/// <summary>A real Prometheus on the loopback, with the shipped rules. Only their waiting times are cut.</summary>
internal sealed partial class Prometheus : IAsyncDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vg-prometheus-");
    private readonly HttpClient _http = new();
    private readonly int _port = Testing.FreePort.Take();
    private readonly Process _process;

    public Prometheus(IEnumerable<int> targets)
    {
        var rules = File.ReadAllText(Repository.PathOf("silo-config", "prometheus", "alerts.yaml"));
        File.WriteAllText(PathOf("alerts.yaml"), WaitingTime().Replace(rules, "for: 10s"));
        File.WriteAllText(
            PathOf("prometheus.yaml"),
            """
            global: { scrape_interval: 5s, evaluation_interval: 5s }
            rule_files: [alerts.yaml]
            scrape_configs: [{ job_name: vaultgrid, file_sd_configs: [{ files: [targets.json], refresh_interval: 5s }] }]
            """
        );
        Discover(targets);
        string[] arguments =
        [
            $"--config.file={PathOf("prometheus.yaml")}",
            $"--storage.tsdb.path={PathOf("series")}",
            $"--web.listen-address=127.0.0.1:{_port}",
            "--log.level=warn",
        ];
        _process = Process.Start("prometheus", arguments);
    }

    /// <summary>What service discovery lists from now on: ports on the loopback.</summary>
    public void Discover(IEnumerable<int> targets)
    {
        var listed = new JsonArray([.. targets.Select(port => (JsonNode)$"127.0.0.1:{port}")]);
        File.WriteAllText(PathOf("targets.new"), new JsonArray(new JsonObject { ["targets"] = listed }).ToJsonString());
        File.Move(PathOf("targets.new"), PathOf("targets.json"), overwrite: true);
    }

    /// <summary>The names of the alerts that fire.</summary>
    public async Task<List<string>> FiringAsync() =>
        [.. (await QueryAsync("ALERTS{alertstate=\"firing\"}")).Select(series => (string)series!["metric"]!["alertname"]!).Distinct()];

    /// <summary>True where an expression has any series; false also while the server starts.</summary>
    public async Task<bool> HasAsync(string expression)
    {
        try
        {
            return (await QueryAsync(expression)).Count > 0;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _http.Dispose();
        _directory.Delete(recursive: true);
    }

    [GeneratedRegex(@"for: \d+[mh]")]
    private static partial Regex WaitingTime();

    private string PathOf(string name) => Path.Combine(_directory.FullName, name);

    private async Task<JsonArray> QueryAsync(string expression)
    {
        var answer = await _http.GetStringAsync(new Uri($"http://127.0.0.1:{_port}/api/v1/query?query={Uri.EscapeDataString(expression)}"));
        return JsonNode.Parse(answer)!["data"]!["result"]!.AsArray();
    }
}
