namespace VaultGrid.Relay;

/// <summary>
/// Refuses what another site has a browser ask: the browser would bring its user's client certificate along. Programs send neither header
/// that tells.
/// </summary>
internal sealed class BrowserMiddleware(RequestDelegate next)
{
    public Task InvokeAsync(HttpContext http)
    {
        http.Response.Headers.XContentTypeOptions = "nosniff";
        return BrowserCalls.IsAllowed(http.Request)
            ? next(http)
            : new ProblemResult(new Refusal(RefusalCode.CallerRefused, "a page of another site may not call the relay")).ExecuteAsync(http);
    }
}
