using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Agent.Tests.Ethereum;
using VaultGrid.Agent.Wallets;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Tests.Wallets;

/// <summary>A new account of a shared key, behind an agent in this process whose relay lies when told to.</summary>
internal sealed class WalletDesk : IAsyncDisposable
{
    private readonly AgentGrid _grid;
    private readonly AgentCore _core;
    private readonly AgentHost _host;
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = Timeout.InfiniteTimeSpan };

    private WalletDesk(AgentGrid grid, WalletAccountStatus account)
    {
        (_grid, Account, Relay) = (grid, account, LyingRelay.Before(grid.Client));
        _core = grid.NewCore(settings => settings with { Offers = [new(new KeyReference.Shared(account.Key!.Value))] }, Relay.Grid);
        _host = new AgentHost(AccessToken.Of(Encoding.ASCII.GetBytes(grid.Token)).Value, null, TimeProvider.System, _ => { });
        _http.DefaultRequestHeaders.Authorization = new("Bearer", grid.Token);
    }

    public static string Sample => Repository.PathOf("samples", "python", "backend.py");

    public WalletAccountStatus Account { get; }

    public LyingRelay Relay { get; }

    public static async Task<WalletDesk> StartAsync(AgentGrid grid, WalletKey key, string? path = null, ulong ether = 10)
    {
        var desk = new WalletDesk(grid, await key.OpenAsync(path: path));
        await grid.Local.Chain!.FundAsync(EthereumAddress.Parse(desk.Account.Address).Value, ether * TestAccount.Ether, Cancel);
        WalletFrontEnd.AddTo(desk._host, desk._core, new IPEndPoint(IPAddress.Loopback, 0), new Dictionary<string, SweepOrder>());
        desk._http.BaseAddress = new Uri($"{(await desk._host.StartAsync(Cancel))[0].Address}/v1/wallet/accounts/{desk.Account.Name}/");
        return desk;
    }

    public string[] BackendArguments(params string[] command) => [Sample, _http.BaseAddress!.Authority, Account.Name, .. command];

    /// <summary>Runs the Python sample, and gives its output or the code that it was refused with.</summary>
    public async Task<string> BackendAsync(params string[] command)
    {
        var result = await Command.RunAsync("timeout", ["5m", "python3", .. BackendArguments(command)], _grid.Folder);
        Assert.True(result.ExitCode == 0 || result.Error.StartsWith('{'), result.Error);
        return result.ExitCode == 0 ? result.Output.Trim() : (string)JsonNode.Parse(result.Error)!["code"]!;
    }

    /// <summary>Gets a path below the account's, or posts to it, until the answer doesn't ask for a repetition.</summary>
    public Task<JsonNode> CallAsync(string path, string? body = null) => Wait.ForAsync($"{path} is answered", async () =>
        {
            using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, path);
            request.Content = body is null ? null : new StringContent(body);
            using var response = await _http.SendAsync(request, Cancel);
            return response.Headers.RetryAfter is null ? JsonNode.Parse(await response.Content.ReadAsStringAsync(Cancel)) : null;
        });

    public async Task<string?> CodeAsync(string path, string? body = null) => (string?)(await CallAsync(path, body))["code"];

    public void Forge<T>(string method, Func<T, T> change)
        where T : notnull
    {
        Relay.Lies[method] = (_, ask) => ChangeAsync((Task<Outcome<T>>)ask());

        async Task<Outcome<T>> ChangeAsync(Task<Outcome<T>> answer) => (await answer).Then<T>(value => change(value));
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _host.DisposeAsync();
        await _core.DisposeAsync();
    }
}
