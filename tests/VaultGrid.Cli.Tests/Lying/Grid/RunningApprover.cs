using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The first administrator's <c>vaultgrid approver</c> behind the lying relay, without a client's certificate.</summary>
public sealed class RunningApprover(LyingGrid grid) : IAsyncLifetime
{
    private readonly GridUser _user = new(grid);
    private readonly HttpClient _browser = new(new SocketsHttpHandler { UseProxy = false });
    private Process _process = null!;

    internal Uri Address { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        const string Arguments = "approver --admin-cert admin-1.pem --admin-key admin-1.key --admin-passphrase-file passphrase --port 0";
        var start = new ProcessStartInfo(LocalProgram.Find(LocalProgram.Cli), Arguments)
        {
            WorkingDirectory = grid.Real.Ceremony.Directory,
            RedirectStandardOutput = true,
        };
        CommandRun.ForgetSettings(start);
        start.Environment["VAULTGRID_CONTEXT"] = _user.PathOf("context.json");
        foreach (var name in new[] { "VAULTGRID_GRID", "VAULTGRID_AUTHORITIES", "VAULTGRID_PINS" })
            start.Environment[name] = _user.Environment[name];

        // A client's certificate that the shell names is not used.
        start.Environment["VAULTGRID_CLIENT_CERT"] = "missing.pem";
        _process = Process.Start(start)!;
        Address = new Uri((await _process.StandardOutput.ReadLineAsync())!.Split(' ')[^1]);
    }

    /// <summary>Calls as its page does, but for one header; with a body, by POST.</summary>
    internal async Task<JsonNode> CallAsync(string path, JsonObject? body = null, (string Name, string Value)? header = null)
    {
        using var request = new HttpRequestMessage(
            body is null ? HttpMethod.Get : HttpMethod.Post,
            new Uri(Address, $"/console/api/{path}")
        );
        request.Content = body is null ? null : new StringContent(body.ToJsonString(), Encoding.UTF8, "application/json");
        request.Headers.Authorization = new("Bearer", Address.Fragment.Split('=')[1]);
        if (header is var (name, value))
        {
            request.Headers.Remove(name);
            request.Headers.Add(name, value);
        }

        using var response = await _browser.SendAsync(request);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _browser.Dispose();
        _user.Dispose();
    }
}
