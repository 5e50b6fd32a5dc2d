using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Samples;

/// <summary>
/// This process acts with the user's certificate, and any web site or other user of the machine can reach its port. So calls need a token
/// from the printed address. It travels in a header, which a browser, unlike a cookie, never adds by itself.
/// </summary>
internal sealed class PageGuard
{
    public const string Api = "/api";

    public string Token { get; } = RandomNumberGenerator.GetHexString(32, lowercase: true);

    public Task InvokeAsync(HttpContext http, RequestDelegate next)
    {
        var (request, headers) = (http.Request, http.Response.Headers);
        headers.ContentSecurityPolicy =
            "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";
        headers.XContentTypeOptions = "nosniff";
        headers.CacheControl = "no-store";

        // Any other host is a site that has pointed its own name at this machine.
        var isOwnPage =
            request.Host.Host is "127.0.0.1" or "localhost" && request.Headers.Origin.All(origin => origin == $"http://{request.Host}");
        var hasToken = CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(request.Headers.Authorization.ToString()),
            Encoding.UTF8.GetBytes($"Bearer {Token}")
        );
        return isOwnPage && (hasToken || !request.Path.StartsWithSegments(Api))
            ? next(http)
            : Results
                .Problem("open the whole address that sample-wallet printed", statusCode: StatusCodes.Status403Forbidden)
                .ExecuteAsync(http);
    }
}
