using System.Collections.Concurrent;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Agent.Ethereum;
using VaultGrid.Chain;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>
/// An agent in this process for one account. Its node is a proxy before the grid's chain, which lies and fails when told to.
/// </summary>
internal sealed class RpcAgent : IAsyncDisposable
{
    /// <summary>Stands in the node's address.</summary>
    public const string ApiKey = "f00dfeedc0ffee0123456789";

    private readonly TestAccount _account;
    private readonly IVaultGrid? _through;
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromMinutes(3) };
    private readonly SkippingTime _time = new();
    private AgentCore? _core;
    private AgentHost? _host;
    private Uri? _url;

    private RpcAgent(TestAccount account, NodeProxy node, IVaultGrid? through)
    {
        (_account, Node, _through, State) = (account, node, through, account.Grid.NewFolder());
        Filed = new FiledRequests(() => string.Join('\n', Log));
    }

    public FiledRequests Filed { get; }

    /// <summary>Its <c>--wait</c>, from the next start on.</summary>
    public TimeSpan Patience { get; set; }

    public NodeProxy Node { get; }

    public string State { get; }

    public ConcurrentQueue<string> Log { get; } = new();

    public static async Task<RpcAgent> StartAsync(
        TestAccount account,
        Func<EthereumOptions, EthereumOptions>? change = null,
        IVaultGrid? through = null,
        TimeSpan wait = default
    )
    {
        var agent = new RpcAgent(account, await NodeProxy.StartAsync(account.Chain.Url), through) { Patience = wait };
        await agent.RestartAsync(change);
        return agent;
    }

    public static JsonObject Call(string method, params JsonNode?[] parameters) =>
        new()
        {
            ["jsonrpc"] = "2.0",
            ["id"] = 1,
            ["method"] = method,
            ["params"] = new JsonArray([.. parameters.Select(parameter => parameter?.DeepClone())]),
        };

    /// <summary>Starts it anew with the state that it has on disk.</summary>
    public async Task RestartAsync(Func<EthereumOptions, EthereumOptions>? change = null)
    {
        await StopAsync();
        var grid = _account.Grid;
        _core = grid.NewCore(
            settings => settings with { StateDirectory = State, Offers = [new KeyOffer(_account.Key, null)], Wait = Patience },
            _through,
            _time,
            Log.Enqueue
        );
        _host = new AgentHost(AccessToken.Of(Encoding.ASCII.GetBytes(grid.Token)).Value, null, TimeProvider.System, Log.Enqueue);
        var options = new EthereumOptions(new IPEndPoint(IPAddress.Loopback, 0), [new(_account.Key.ToString())])
        {
            Node = new NodeSettings { Url = new Uri(Node.Url, $"?key={ApiKey}") },
            NodeTimeout = _http.Timeout,
        };
        EthereumFrontEnd.AddTo(_host, _core, change?.Invoke(options) ?? options);
        _url = new Uri((await _host.StartAsync(Cancel))[0].Address);
    }

    public async Task<(HttpStatusCode Status, string Text)> PostAsync(byte[] body, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, _url) { Content = new ByteArrayContent(body) };
        request.Headers.Authorization = new("Bearer", _account.Grid.Token);
        request.Headers.ExpectContinue = body.Length > 1024 * 1024;
        using var response = await _http.SendAsync(request, cancellationToken);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(cancellationToken));
    }

    public async Task<JsonNode> PostAsync(string body)
    {
        var (status, text) = await PostAsync(Encoding.UTF8.GetBytes(body), Cancel);
        Assert.True(status == HttpStatusCode.OK, $"{status}: {text}\n{string.Join('\n', Log)}");
        return JsonNode.Parse(text)!;
    }

    public Task<JsonNode> AskAsync(string method, params JsonNode?[] parameters) => PostAsync(Call(method, parameters).ToJsonString());

    /// <summary>Begins a send, and hangs up once it has filed its request.</summary>
    public async Task<string> AbandonAsync(JsonObject transaction)
    {
        using var hangUp = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var sending = PostAsync(Encoding.UTF8.GetBytes(Call("eth_sendTransaction", transaction).ToJsonString()), hangUp.Token);
        var request = await Filed.NextAsync();
        await hangUp.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => sending);
        return request;
    }

    /// <summary>Skips the pause between the agent's looks at sends without a caller.</summary>
    public void LookSoon() => _time.Skip(TimeSpan.FromSeconds(10));

    public Task<string> PendingCountAsync() => ResultAsync("eth_getTransactionCount", _account.Address.ToString(), "pending");

    /// <summary>The result of a call that must succeed.</summary>
    public async Task<string> ResultAsync(string method, params JsonNode?[] parameters)
    {
        var answer = await AskAsync(method, parameters);
        Assert.True(answer["error"] is null, answer.ToJsonString());
        return answer["result"]!.ToString();
    }

    /// <summary>The error of a call that must fail with a code.</summary>
    public async Task<JsonNode> ErrorAsync(int code, string method, params JsonNode?[] parameters)
    {
        var answer = await AskAsync(method, parameters);
        Assert.True((int?)answer["error"]?["code"] == code, answer.ToJsonString());
        return answer["error"]!;
    }

    /// <summary>Sends a transaction, waits for its block, and gives it as the node has it.</summary>
    public async Task<JsonNode> PayAsync(JsonObject transaction) => await _account.MinedAsync(await SendAsync(transaction));

    public Task<string> SendAsync(JsonObject transaction) => ResultAsync("eth_sendTransaction", transaction);

    /// <summary>The id of the request that a call waits for.</summary>
    public async Task<string> RequestOfAsync(string method, params JsonNode?[] parameters) =>
        (string)(await ErrorAsync(4100, method, parameters))["data"]!["request"]!;

    /// <summary>Checks that a send is refused with a code of VaultGrid's, and gives the message.</summary>
    public async Task<string> RefusesAsync(RefusalCode code, JsonObject transaction)
    {
        var answer = await AskAsync("eth_sendTransaction", transaction);
        Assert.True((string?)answer["error"]?["data"]?["code"] == code.Name(), answer.ToJsonString());
        return (string)answer["error"]!["message"]!;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await Node.DisposeAsync();
        _http.Dispose();
    }

    private async Task StopAsync()
    {
        if (_host is not null)
            await _host.DisposeAsync();
        if (_core is not null)
            await _core.DisposeAsync();
    }

    private sealed class SkippingTime : TimeProvider
    {
        private long _skipped;

        public void Skip(TimeSpan time) => Interlocked.Add(ref _skipped, (long)(time.TotalSeconds * TimestampFrequency));

        public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _skipped);
    }
}
