using System.Net;

namespace VaultGrid.Testing.Chains;

/// <summary>Takes each request to the node of these chains that has its host name. It opens no socket.</summary>
public sealed class MemoryNodeHandler(params IReadOnlyList<MemoryChain> chains) : HttpMessageHandler
{
    /// <summary>Delays a request. An <see cref="HttpRequestException"/> from here loses it.</summary>
    public Func<CancellationToken, Task>? Before { get; init; }

    /// <summary>Delays an answer. An <see cref="HttpRequestException"/> from here loses it, after the node has acted.</summary>
    public Func<CancellationToken, Task>? After { get; init; }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var url = request.RequestUri!;
        var node = chains.SelectMany(chain => chain.Nodes).SingleOrDefault(node => node.Url.Host == url.Host)
            ?? throw new HttpRequestException(HttpRequestError.NameResolutionError, $"No node is called {url.Host}.");
        var body = await request.Content!.ReadAsByteArrayAsync(cancellationToken);
        if (Before is not null)
            await Before(cancellationToken);
        var answer = node.Answer(url.AbsolutePath, body);
        if (After is not null)
            await After(cancellationToken);
        return new(HttpStatusCode.OK) { Content = new ByteArrayContent(answer) };
    }
}
