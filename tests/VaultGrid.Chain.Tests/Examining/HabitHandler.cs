using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Chain.Tests;

/// <summary>Gives the nodes of a chain in memory a habit.</summary>
internal sealed class HabitHandler(MemoryChain chain) : DelegatingHandler(new MemoryNodeHandler(chain))
{
    /// <summary>May change a call's parameters. Unless it answers, the node does.</summary>
    public Func<NodeCall, HttpResponseMessage?> Habit { get; set; } = _ => null;

    public ConcurrentQueue<string> Methods { get; } = [];

    public static HttpResponseMessage Error(int code, string words) =>
        Answer("error", new JsonObject { ["code"] = code, ["message"] = words });

    public static HttpResponseMessage Result(JsonNode? result) => Answer("result", result);

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var json = JsonNode.Parse(await request.Content!.ReadAsStringAsync(cancellationToken))!;
        var node = chain.Nodes.Single(one => one.Url.Host == request.RequestUri!.Host);
        var call = new NodeCall(node, (string)json["method"]!, json["params"]!.AsArray());
        Methods.Enqueue(call.Method);
        if (Habit(call) is { } answer)
            return answer;
        request.Content = new StringContent(json.ToJsonString());
        return await base.SendAsync(request, cancellationToken);
    }

    private static HttpResponseMessage Answer(string member, JsonNode? value) =>
        new(HttpStatusCode.OK) { Content = new StringContent(new JsonObject { [member] = value }.ToJsonString()) };
}

internal sealed record NodeCall(MemoryNode Node, string Method, JsonArray Parameters);
