namespace VaultGrid.WebConsole;

/// <summary>Tells the console's own calls from those that another site has a browser make.</summary>
internal static class BrowserCalls
{
    public static bool IsAllowed(HttpRequest request) => IsOwn(request) || IsLinkToConsole(request);

    private static bool IsOwn(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"] is [] or ["same-origin" or "none"]
        && (request.Headers.Origin is [] || request.Headers.Origin == $"{request.Scheme}://{request.Host}");

    // A link to a request, in a chat or a mail: no page does anything before its user does.
    private static bool IsLinkToConsole(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) && ConsoleSite.IsPage(request.Path.Value) && request.Headers["Sec-Fetch-Dest"] == "document";
}
