using System.Collections.Frozen;
using Microsoft.Net.Http.Headers;

namespace VaultGrid.WebConsole;

/// <summary><c>/console</c>: the files of the folder Site, from this assembly, as they are.</summary>
internal static class ConsoleSite
{
    public const string Root = "/console";

    private const string Resources = "console/";

    // With Trusted Types and no policy for them, the browser itself refuses to make markup of a string.
    private const string ContentPolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";

    private static readonly Lazy<FrozenDictionary<string, SiteFile>> Files = new(() =>
        typeof(ConsoleSite)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Resources, StringComparison.Ordinal))
            .ToFrozenDictionary(name => name[Resources.Length..].Replace('\\', '/'), Load)
    );

    public static IEndpointConventionBuilder Map(IEndpointRouteBuilder endpoints) => endpoints.MapGet(Root + "/{**file}", ServeAsync);

    /// <summary>The same files, but for the one that tells the pages who serves them.</summary>
    public static void MapForApprover(IEndpointRouteBuilder endpoints, bool isForReviewer)
    {
        Map(endpoints);
        endpoints.MapGet(Root + "/host.js", http => ServeFileAsync(http, isForReviewer ? "cases/host.js" : "approver/host.js"));
        endpoints.MapGet("/", Results.Redirect(Root).ExecuteAsync);
    }

    /// <summary>True for the address of the page itself, which links spell with or without a slash at its end.</summary>
    public static bool IsPage(ReadOnlySpan<char> path) => path is Root or $"{Root}/";

    private static Task ServeAsync(HttpContext http) => ServeFileAsync(http, http.GetRouteValue("file") as string ?? "index.html");

    private static Task ServeFileAsync(HttpContext http, string name)
    {
        if (!Files.Value.TryGetValue(name, out var file))
            return Results.NotFound().ExecuteAsync(http);
        var headers = http.Response.Headers;
        headers.ContentSecurityPolicy = ContentPolicy;
        headers.CacheControl = "no-cache";
        headers["Cross-Origin-Opener-Policy"] = headers["Cross-Origin-Resource-Policy"] = headers["Referrer-Policy"] = "same-origin";
        return Results.Bytes(file.Content, file.Type, entityTag: file.Tag).ExecuteAsync(http);
    }

    private static SiteFile Load(string name)
    {
        using var stream = typeof(ConsoleSite).Assembly.GetManifestResourceStream(name)!;
        var content = new byte[stream.Length];
        stream.ReadExactly(content);
        var type = Path.GetExtension(name) switch
        {
            ".html" => "text/html",
            ".js" => "text/javascript",
            ".css" => "text/css",
            ".svg" => "image/svg+xml",
            _ => "text/plain",
        };
        return new SiteFile(content, $"{type}; charset=utf-8", new EntityTagHeaderValue($"\"{Hash256.Sha256(content)}\""));
    }

    private sealed record SiteFile(byte[] Content, string Type, EntityTagHeaderValue Tag);
}
