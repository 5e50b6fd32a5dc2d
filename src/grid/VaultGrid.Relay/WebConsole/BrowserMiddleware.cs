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
        return IsOwn(http.Request) || IsLinkToConsole(http.Request)
            ? next(http)
            : new ProblemResult(new Refusal(RefusalCode.CallerRefused, "a page of another site may not call the relay")).ExecuteAsync(http);
    }

    private static bool IsOwn(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"] is [] or ["same-origin" or "none"]
        && (request.Headers.Origin is [] || request.Headers.Origin == $"{request.Scheme}://{request.Host}");

    // A link to a request, in a chat or a mail: no page does anything before its user does.
    private static bool IsLinkToConsole(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) && request.Path == ConsoleSite.Root && request.Headers["Sec-Fetch-Dest"] == "document";
}
