using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Benchmarks;

/// <summary>
/// Asks anvil each question once and repeats its answer. anvil stores no trie and builds all of it for every proof, which would hide what a
/// lookup costs the device.
/// </summary>
internal sealed class RecordedNode(WebApplication server, LocalChain chain) : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, Task<(string Result, TimeSpan Took)>> _answers = new();

    public Uri Url => new(server.Urls.Single());

    public static async Task<RecordedNode> StartAsync(LocalChain chain, CancellationToken cancellationToken)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var server = builder.Build();
        var node = new RecordedNode(server, chain);
        server.Run(node.AnswerAsync);
        await server.StartAsync(cancellationToken);
        return node;
    }

    /// <summary>The longest that anvil took for an answer.</summary>
    public async Task<TimeSpan> SlowestAsync() => (await Task.WhenAll(_answers.Values)).Max(answer => answer.Took);

    public ValueTask DisposeAsync() => server.DisposeAsync();

    private async Task AnswerAsync(HttpContext http)
    {
        var request = (await JsonNode.ParseAsync(http.Request.Body))!;
        var (method, parameters) = ((string)request["method"]!, request["params"]!.AsArray());
        var (result, _) = await _answers.GetOrAdd(method + parameters.ToJsonString(), async _ =>
        {
            var watch = Stopwatch.StartNew();
            return ((await chain.Client.AskAsync(method, parameters)).Value.GetRawText(), watch.Elapsed);
        });
        await http.Response.WriteAsync($$"""{"jsonrpc":"2.0","id":{{request["id"]!.ToJsonString()}},"result":{{result}}}""");
    }
}
