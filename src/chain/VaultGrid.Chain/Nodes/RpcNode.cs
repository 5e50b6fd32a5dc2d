using System.Net;

namespace VaultGrid.Chain;

/// <summary>JSON-RPC with one node. Every call that the client makes may be repeated, sending too: the same bytes are the same transaction.</summary>
internal sealed class RpcNode(string name, NodeSettings node, ChainSettings chain, HttpClient http, TimeProvider time)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(200);

    private readonly NodeEndpoint _endpoint = new(node.Url!, node.CredentialsFile);
    private readonly Pace _pace = new(node.RequestsPerSecond, chain.Timeout, time);

    public string Name => name;

    /// <summary>True from a call without an answer until one with an answer.</summary>
    public bool IsSilent { get; private set; }

    /// <summary>True once it has named the right chain. What answers after an outage may be another node, and is asked again.</summary>
    public bool IsIdentified { get; set; }

    public Task<JsonElement> CallAsync(string method, params JsonNode?[] parameters) => CallBelowAsync(path: null, method, parameters);

    /// <summary>Calls at a path below the endpoint, where Bitcoin nodes have their wallets.</summary>
    /// <exception cref="NodeException">The node gave an error, or no answer.</exception>
    public async Task<JsonElement> CallBelowAsync(string? path, string method, params JsonNode?[] parameters)
    {
        var body = Body(method, parameters);
        for (var attempt = 0; ; attempt++)
        {
            await _pace.TurnAsync();
            try
            {
                var result = await PostAsync(path, body);
                IsSilent = false;
                return result;
            }
            catch (NodeException failure) when (failure.Code == RefusalCode.ChainUnavailable)
            {
                (IsSilent, IsIdentified) = (true, false);
                if (!failure.IsTransient || attempt == chain.Retries) throw;
            }

            await Task.Delay(FirstPause * (1 << attempt) * (1 + Random.Shared.NextDouble()), time);
        }
    }

    private static byte[] Body(string method, JsonNode?[] parameters) =>
        System.Text.Encoding.UTF8.GetBytes(new JsonObject { ["jsonrpc"] = "2.0", ["id"] = 1, ["method"] = method, ["params"] = new JsonArray(parameters) }.ToJsonString());

    private async Task<JsonElement> PostAsync(string? path, byte[] body)
    {
        using var request = _endpoint.Request(path, body);
        using var patience = new CancellationTokenSource(chain.Timeout, time);
        try
        {
            using var response = await http.SendAsync(request, patience.Token);
            if (response.Headers.RetryAfter is { } after && (after.Delta ?? (after.Date - time.GetUtcNow())) is { } pause) _pace.Pause(pause);
            return ResultOf(response.StatusCode, ObjectOf(await response.Content.ReadAsByteArrayAsync(patience.Token)));
        }
        catch (OperationCanceledException)
        {
            throw Silence($"no answer within {chain.Timeout.TotalSeconds} seconds", isTransient: false);
        }
        catch (HttpRequestException failure)
        {
            // The exception's own message has the address in it.
            throw failure.HttpRequestError switch
            {
                HttpRequestError.ConfigurationLimitExceeded => new NodeException(RefusalCode.ChainRefused, $"its answer has more than {http.MaxResponseContentBufferSize} bytes"),
                HttpRequestError.NameResolutionError => Silence("its host name isn't known", isTransient: true),
                HttpRequestError.SecureConnectionError => Silence("TLS failed: check its certificate", isTransient: false),
                HttpRequestError.ConnectionError => Silence("it takes no connection", isTransient: true),
                _ => Silence("the connection broke", isTransient: true),
            };
        }
    }

    private JsonElement ResultOf(HttpStatusCode status, JsonElement? answer)
    {
        if (status is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden) throw Silence($"HTTP {(int)status}: check its API key or credentials", isTransient: false);
        if (status is HttpStatusCode.TooManyRequests) throw Silence("HTTP 429, too many calls: set its RequestsPerSecond", isTransient: true);

        // Bitcoin nodes send their errors with 404 and 500. Higher statuses are a gateway's, which doesn't know what the node did.
        if (status <= HttpStatusCode.InternalServerError && answer?.Member("error") is { ValueKind: JsonValueKind.Object } member)
        {
            var data = member.Member("data") is { ValueKind: JsonValueKind.Object } nested ? nested.Member("data") : member.Member("data");
            var error = new RpcError(member.GetProperty("code").GetInt64(), _endpoint.Redact(member.Text("message")), data?.ToString());
            throw error.IsBusy ? Silence(error.Message, isTransient: true) : new NodeException(RefusalCode.ChainRefused, error.Message, error);
        }

        return status == HttpStatusCode.OK && answer is { } whole && whole.TryGetProperty("result", out var result)
            ? result
            : throw Silence($"HTTP {(int)status} without an answer in JSON-RPC", status is HttpStatusCode.RequestTimeout or >= HttpStatusCode.InternalServerError);
    }

    private static JsonElement? ObjectOf(byte[] body)
    {
        try
        {
            return JsonElement.Parse(body) is { ValueKind: JsonValueKind.Object } answer ? answer : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static NodeException Silence(string why, bool isTransient) => new(RefusalCode.ChainUnavailable, why) { IsTransient = isTransient };
}
