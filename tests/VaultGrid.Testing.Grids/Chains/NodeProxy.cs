using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Testing;

/// <summary>
/// Stands before a node, on the loopback or without a socket, and lies or fails as it is told. Several of them make several nodes of one.
/// </summary>
public sealed class NodeProxy : IAsyncDisposable
{
    /// <summary>In the place of a method's name: all that have no rule of their own.</summary>
    public const string Any = "*";

    private readonly ConcurrentDictionary<string, Func<ProxiedCall, Task>> _rules = new();
    private readonly ConcurrentDictionary<string, int> _counts = new();
    private readonly HttpClient _node;
    private readonly WebApplication? _server;

    private NodeProxy(Uri node)
    {
        _node = new HttpClient { BaseAddress = node, Timeout = TimeSpan.FromMinutes(5) };
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _server = builder.Build();
        _server.Run(ServeAsync);
    }

    private NodeProxy(Uri node, HttpMessageHandler handler) =>
        _node = new HttpClient(handler, disposeHandler: false) { BaseAddress = node, Timeout = Timeout.InfiniteTimeSpan };

    public Uri Url => _server is null ? _node.BaseAddress! : new(_server.Urls.Single());

    /// <summary>While true, every connection is cut.</summary>
    public bool IsDown { get; set; }

    public static async Task<NodeProxy> StartAsync(Uri node)
    {
        var proxy = new NodeProxy(node);
        await proxy._server!.StartAsync();
        return proxy;
    }

    /// <summary>A proxy that gets its calls through <see cref="AnswerAsync"/>, and reaches its node through a handler.</summary>
    public static NodeProxy WithoutSocket(Uri node, HttpMessageHandler handler) => new(node, handler);

    /// <summary>Answers as the server would: with 500 where a rule throws, and with a cut connection where nothing is written.</summary>
    public async Task<HttpResponseMessage> AnswerAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var answer = new MemoryStream();
        var http = new DefaultHttpContext
        {
            Request = { Path = request.RequestUri!.AbsolutePath, Body = await request.Content!.ReadAsStreamAsync(cancellationToken) },
            Response = { Body = answer },
        };
        var served = await Task.WhenAny(ServeAsync(http)).WaitAsync(cancellationToken);
        var status = served.IsCompletedSuccessfully ? (HttpStatusCode)http.Response.StatusCode : HttpStatusCode.InternalServerError;
        return status == HttpStatusCode.OK && answer.Length == 0
            ? throw new HttpRequestException(HttpRequestError.ResponseEnded, "The connection was cut.")
            : new(status) { Content = new ByteArrayContent(answer.ToArray()) };
    }

    /// <summary>How often a method was called since the last <see cref="Reset"/>.</summary>
    public int CountOf(string method) => _counts.GetValueOrDefault(method);

    public void On(string method, Func<ProxiedCall, Task> rule) => _rules[method] = rule;

    /// <summary>Answers with what <paramref name="change"/> makes of the node's result.</summary>
    public void Lie(string method, Func<JsonNode?, JsonNode?> change) =>
        On(method, async call => await call.AnswerAsync(change((await call.AskNodeAsync())["result"]?.DeepClone())));

    /// <summary>Answers with an error, without asking the node.</summary>
    public void Fail(string method, int code, string message) => On(method, call => call.FailAsync(code, message));

    /// <summary>The node gets the call, and the caller no answer.</summary>
    public void LoseAnswers(string method) => On(method, async call =>
        {
            await call.AskNodeAsync();
            call.Http.Abort();
        });

    /// <summary>Makes it honest again.</summary>
    public void Reset()
    {
        _rules.Clear();
        _counts.Clear();
        IsDown = false;
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
            await _server.DisposeAsync();
        _node.Dispose();
    }

    private async Task ServeAsync(HttpContext http)
    {
        var request = (await JsonNode.ParseAsync(http.Request.Body))!;
        var (method, call) = ((string)request["method"]!, new ProxiedCall(http, request, _node));
        _counts.AddOrUpdate(method, 1, (_, count) => count + 1);
        if (IsDown)
            http.Abort();
        else if (_rules.TryGetValue(method, out var rule) || _rules.TryGetValue(Any, out rule))
            await rule(call);
        else
            await call.PassAsync();
    }
}

/// <summary>One call that a <see cref="NodeProxy"/> got.</summary>
public sealed class ProxiedCall(HttpContext http, JsonNode request, HttpClient node)
{
    public HttpContext Http => http;

    public string Method => (string)request["method"]!;

    /// <summary>Changes to them go to the node.</summary>
    public JsonArray Parameters => request["params"]!.AsArray();

    public async Task<JsonNode> AskNodeAsync() => JsonNode.Parse(await TextOfNodeAsync())!;

    public async Task PassAsync() => await http.Response.WriteAsync(await TextOfNodeAsync());

    public Task AnswerAsync(JsonNode? result) => WriteAsync("result", result);

    public Task FailAsync(int code, string message, JsonNode? data = null) =>
        WriteAsync(
            "error",
            new JsonObject
            {
                ["code"] = code,
                ["message"] = message,
                ["data"] = data,
            }
        );

    private async Task<string> TextOfNodeAsync()
    {
        using var message = new HttpRequestMessage(HttpMethod.Post, $".{http.Request.Path}")
        {
            Content = new StringContent(request.ToJsonString(), null, "application/json"),
        };
        if (http.Request.Headers.Authorization is [{ } login])
            message.Headers.Add("Authorization", login);
        using var answer = await node.SendAsync(message);
        return await answer.Content.ReadAsStringAsync();
    }

    private Task WriteAsync(string member, JsonNode? value) =>
        http.Response.WriteAsync(
            new JsonObject
            {
                ["jsonrpc"] = "2.0",
                ["id"] = request["id"]?.DeepClone(),
                [member] = value,
            }.ToJsonString()
        );
}
