using System.Net;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Agent;

/// <summary>The checks and limits before a front end sees a request. Headers are judged before any of the body is read.</summary>
internal sealed class HttpGate(HttpFrontEnd frontEnd, AccessToken? token, TimeProvider time, Action<string> log)
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private readonly string[] _methods = frontEnd.TakesGet ? [HttpMethods.Get, HttpMethods.Post] : [HttpMethods.Post];

    public async Task ServeAsync(HttpContext http, BodyRoom room)
    {
        http.Response.Headers.CacheControl = "no-store";
        if (Check(http) is var (status, reason))
        {
            await RefuseAsync(http.Response, status, reason);
            return;
        }

        using var timeout = new CancellationTokenSource(Timeout + frontEnd.Wait, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, timeout.Token);
        http.RequestAborted = either.Token;
        try
        {
            using var body = await room.ReadAsync(http);
            await frontEnd.AnswerAsync(http, body.Bytes);
        }
        catch (BadHttpRequestException bad)
        {
            await RefuseAsync(
                http.Response,
                bad.StatusCode,
                $"expected a complete body of at most {frontEnd.BodyLimit} bytes, sent without delay"
            );
        }
        catch (Exception) when (either.IsCancellationRequested)
        {
            await RefuseAsync(
                http.Response,
                StatusCodes.Status504GatewayTimeout,
                $"no answer within {(Timeout + frontEnd.Wait).TotalSeconds} seconds"
            );
        }
        catch (Exception fault)
        {
            // A message may quote the request.
            log($"warning: {frontEnd.Name}: an internal fault ({fault.GetType().Name})");
            await RefuseAsync(http.Response, StatusCodes.Status500InternalServerError, "an internal fault of the agent");
        }
    }

    // Not Sec-Fetch-Mode: Node's fetch sends that too.
    private static bool IsFromWebPage(IHeaderDictionary headers) =>
        headers.ContainsKey("Origin") || headers.ContainsKey("Sec-Fetch-Site") || headers.ContainsKey("Sec-Fetch-Dest");

    private static bool IsLoopback(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));

    private async Task RefuseAsync(HttpResponse response, int status, string reason)
    {
        if (response.HasStarted)
        {
            response.HttpContext.Abort();
            return;
        }

        (response.StatusCode, response.ContentType, response.ContentLength) = (status, "text/plain", reason.Length + 1);
        response.Headers.Connection = "close";
        if (status == StatusCodes.Status401Unauthorized)
            response.Headers.WWWAuthenticate = "Bearer, Basic realm=\"vaultgrid\"";
        if (status == StatusCodes.Status405MethodNotAllowed)
            response.Headers.Allow = string.Join(", ", _methods);
        await response.WriteAsync(reason + "\n", CancellationToken.None);
    }

    private (int Status, string Reason)? Check(HttpContext http)
    {
        var request = http.Request;
        if (IsFromWebPage(request.Headers))
            return (StatusCodes.Status403Forbidden, "the agent takes no calls from web pages");

        // A page can point its own name at this machine (DNS rebinding). With TLS the certificate stops that.
        if (frontEnd.SocketPath is null && !request.IsHttps && !IsLoopback(request.Host.Host))
            return (StatusCodes.Status403Forbidden, "without TLS, the Host header must be localhost or a loopback address");
        if (frontEnd.NeedsToken && token?.Admits(request.Headers.Authorization.ToString()) != true)
            return (
                StatusCodes.Status401Unauthorized,
                "send the token of --token-file as a bearer token, or as the password of basic authentication"
            );
        if (!_methods.Contains(request.Method, StringComparer.OrdinalIgnoreCase))
            return (StatusCodes.Status405MethodNotAllowed, $"expected {string.Join(" or ", _methods)}");
        return request.ContentLength > frontEnd.BodyLimit
            ? (StatusCodes.Status413PayloadTooLarge, $"a body has at most {frontEnd.BodyLimit} bytes")
            : null;
    }
}
