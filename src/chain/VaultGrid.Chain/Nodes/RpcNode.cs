using System.Net;
using System.Security.Cryptography;

namespace VaultGrid.Chain;

/// <summary>
/// JSON-RPC with one node. Every call that the client makes may be repeated, sending too: the same bytes are the same transaction.
/// </summary>
internal sealed class RpcNode(string name, NodeSettings node, ChainSettings chain, HttpClient http, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LongestSearch = TimeSpan.FromHours(24);

    private readonly NodeEndpoint _endpoint = new(node.Url!, node.CredentialsFile);
    private readonly Pace _pace = new(node.RequestsPerSecond, chain.Timeout, time);
    private readonly AnswerReader _answers = new();
    private readonly NodeFamily _family = chain.NodeFamily;

    public string Name => name;

    /// <summary>True from a call without an answer until one with an answer.</summary>
    public bool IsSilent { get; private set; }

    /// <summary>True once it has named the right chain. What answers after an outage may be another node, and is asked again.</summary>
    public bool IsIdentified { get; set; }

    public Task<JsonElement> CallAsync(string method, params JsonNode?[] parameters) => CallBelowAsync(path: null, method, parameters);

    /// <summary>Calls a method whose result is large, and keeps only what <paramref name="read"/> takes. Null for no result.</summary>
    public async Task<T?> ReadAsync<T>(string method, ResultReader<T> read, params JsonNode?[] parameters)
        where T : class
    {
        T? taken = null;
        await SendAsync(path: null, method, parameters, chain.Timeout, chain.Retries, (ref json) => taken = read(ref json));
        return taken;
    }

    /// <summary>Calls a method that the caller can do without: null where that fails in any way.</summary>
    public async Task<JsonElement?> TryCallAsync(string method, params JsonNode?[] parameters)
    {
        try
        {
            return (await CallAsync(method, parameters)).OrNull();
        }
        catch (NodeException)
        {
            return null;
        }
    }

    /// <summary>Makes words of this node fit to be shown, without its key.</summary>
    public string Redact(string words) => _endpoint.Redact(words);

    /// <summary>Calls at a path below the endpoint, where Bitcoin nodes have their wallets.</summary>
    /// <exception cref="NodeException">The node gave an error, or no answer.</exception>
    public Task<JsonElement> CallBelowAsync(string? path, string method, params JsonNode?[] parameters) =>
        SendAsync(path, method, parameters, chain.Timeout, chain.Retries);

    /// <summary>Calls a method that answers only when its search of the chain has ended. The call is never repeated.</summary>
    public Task<JsonElement> CallLongAsync(string? path, string method, params JsonNode?[] parameters) =>
        SendAsync(path, method, parameters, LongestSearch, retries: 0);

    public void Dispose() => _answers.Dispose();

    private async Task<JsonElement> SendAsync(
        string? path,
        string method,
        JsonNode?[] parameters,
        TimeSpan timeout,
        int retries,
        ResultReader<object>? take = null
    )
    {
        var body = Body(method, parameters);
        for (var attempt = 0; ; attempt++)
        {
            await _pace.TurnAsync();
            try
            {
                var result = await PostAsync(path, method, body, timeout, take);
                IsSilent = false;
                _pace.SpeedUp();
                return result;
            }
            catch (NodeException failure) when (failure.Code != RefusalCode.ChainUnavailable)
            {
                IsSilent = false;
                throw;
            }
            catch (NodeException failure) when (failure.IsDenial && method != _family.BasicMethod)
            {
                // A node that bars the caller fails this call too.
                await CallAsync(_family.BasicMethod);
                throw Forbidden(method, failure.Message, failure.Error);
            }
            catch (NodeException failure)
            {
                (IsSilent, IsIdentified) = (true, IsIdentified && failure.IsLimited);
                if (failure.IsDenial)
                    throw Silence($"{failure.Message}: check its Url and its API key or credentials", isTransient: false);
                if (!failure.IsTransient || attempt == retries)
                    throw;
            }

            await Task.Delay(FirstPause * (1 << attempt) * Jitter(), time);
        }
    }

    // From 1 to 2, so that calls which failed together aren't repeated together.
    private static double Jitter() => RandomNumberGenerator.GetInt32(1000, 2000) / 1000.0;

    private static byte[] Body(string method, JsonNode?[] parameters) =>
        System.Text.Encoding.UTF8.GetBytes(
            new JsonObject
            {
                ["jsonrpc"] = "2.0",
                ["id"] = 1,
                ["method"] = method,
                ["params"] = new JsonArray(parameters),
            }.ToJsonString()
        );

    private async Task<JsonElement> PostAsync(string? path, string method, byte[] body, TimeSpan timeout, ResultReader<object>? take)
    {
        using var request = _endpoint.Request(path, body);
        using var patience = new CancellationTokenSource(timeout, time);
        try
        {
            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, patience.Token);
            if (response.Headers.RetryAfter is { } after && (after.Delta ?? (after.Date - time.GetUtcNow())) is { } pause)
                _pace.Pause(pause);
            return ResultOf(method, response, await _answers.ReadAsync(response.Content, take, patience.Token));
        }
        catch (OperationCanceledException)
        {
            throw Silence($"no answer within {timeout.TotalSeconds} seconds", isTransient: false);
        }
        catch (Exception failure) when (failure is IOException or InvalidDataException)
        {
            throw Silence("the connection broke", isTransient: true);
        }
        catch (HttpRequestException failure)
        {
            // The exception's own message has the address in it.
            throw failure.HttpRequestError switch
            {
                HttpRequestError.NameResolutionError => Silence("its host name isn't known", isTransient: true),
                HttpRequestError.SecureConnectionError => Silence("TLS failed: check its certificate", isTransient: false),
                HttpRequestError.ConnectionError => Silence("it takes no connection", isTransient: true),
                _ => Silence("the connection broke", isTransient: true),
            };
        }
    }

    private JsonElement ResultOf(string method, HttpResponseMessage response, JsonElement? answer)
    {
        var (status, error) = (response.StatusCode, RpcError.Of(answer, _endpoint));
        var hasNamedPause = response.Headers.RetryAfter is not null;
        if (status is HttpStatusCode.TooManyRequests)
            throw Limited("HTTP 429, too many calls: set its RequestsPerSecond", hasNamedPause);
        if (error is not null && (error.LimitsCalls || _family.LimitsCalls(method, error)))
            throw Limited(error.Message, hasNamedPause);
        if (error is not null && _family.IsBusy(error))
            throw Silence(error.Message, isTransient: true);
        if (error is { ForbidsMethod: true } && status <= HttpStatusCode.NotImplemented)
            throw Forbidden(method, error.Message, error);
        if (status is HttpStatusCode.Unauthorized)
            throw Silence("HTTP 401: check its API key or credentials", isTransient: false);
        if (IsDenial(status, error))
        {
            var words = error is null ? $"HTTP {(int)status}" : $"HTTP {(int)status}, {error.Message}";
            throw new NodeException(RefusalCode.ChainUnavailable, words, error) { IsDenial = true };
        }

        // Bitcoin nodes send their errors with 404 and 500. Higher statuses are a gateway's, which doesn't know what the node did.
        if (error is not null && status <= HttpStatusCode.InternalServerError)
            throw new NodeException(RefusalCode.ChainRefused, error.Message, error);
        if (status == HttpStatusCode.OK && answer is { } whole && whole.TryGetProperty("result", out var result))
            return result;

        var isTransient = status is HttpStatusCode.RequestTimeout or >= HttpStatusCode.InternalServerError;
        throw Silence($"HTTP {(int)status} without an answer in JSON-RPC", isTransient);
    }

    private static bool IsDenial(HttpStatusCode status, RpcError? error) =>
        status switch
        {
            HttpStatusCode.PaymentRequired or HttpStatusCode.Forbidden => true,
            HttpStatusCode.MethodNotAllowed or HttpStatusCode.NotImplemented => true,
            HttpStatusCode.RequestTimeout => false,
            _ => error is null && status is >= HttpStatusCode.BadRequest and < HttpStatusCode.InternalServerError,
        };

    private static NodeException Forbidden(string method, string words, RpcError? error) =>
        new(RefusalCode.ChainRefused, $"it doesn't allow {method} ({words})", error) { IsForbidden = true };

    // The node is in order, and gets fewer calls from now on.
    private NodeException Limited(string why, bool hasNamedPause)
    {
        if (!hasNamedPause)
            _pace.SlowDown();
        return new(RefusalCode.ChainUnavailable, why) { IsTransient = true, IsLimited = true };
    }

    private static NodeException Silence(string why, bool isTransient) =>
        new(RefusalCode.ChainUnavailable, why) { IsTransient = isTransient };
}
