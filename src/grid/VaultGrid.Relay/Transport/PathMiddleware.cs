using System.Buffers;
using Microsoft.AspNetCore.Http.Features;

namespace VaultGrid.Relay;

/// <summary>
/// Refuses a path that is written in another way than its own. The server decodes what is percent-encoded, resolves dots and doesn't mind
/// capitals; whoever filters calls in front of the relay by their paths would be got round.
/// </summary>
internal sealed class PathMiddleware(RequestDelegate next)
{
    private static readonly SearchValues<char> Own = SearchValues.Create("abcdefghijklmnopqrstuvwxyz0123456789-./");
    private static readonly SearchValues<char> OfIds = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"
    );

    public Task InvokeAsync(HttpContext http)
    {
        var target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (http.GetEndpoint()?.Metadata.GetMetadata<GrpcMethod>()?.Path == target)
            return next(http);
        if (GrpcProtocol.IsCall(http.Request))
        {
            var unknown = new Refusal(RefusalCode.ResourceUnknown, "there is no such gRPC method: bridge.proto lists them");
            return new ProblemResult(unknown, status: StatusCodes.Status501NotImplemented).ExecuteAsync(http);
        }

        return IsOwn(PathOf(target), http.GetEndpoint())
            ? next(http)
            : new ProblemResult(
                new Refusal(
                    RefusalCode.InputMalformed,
                    "a path is written in one way: a-z, 0-9, '-' and single '/', capitals only in ids, nothing encoded"
                )
            ).ExecuteAsync(http);
    }

    private static bool IsOwn(ReadOnlySpan<char> path, Endpoint? endpoint) =>
        (!path.ContainsAnyExcept(Own) || HasCapitalsOnlyInIds(path, endpoint))
        && !path.Contains("//", StringComparison.Ordinal)
        && !path.Contains("/.", StringComparison.Ordinal)
        && (path.Length <= 1 || path[^1] != '/' || ConsoleSite.IsPage(path));

    // Callers' own ids are spelt as they like. An operation reads each of its parameters exactly, so those have one spelling too.
    private static bool HasCapitalsOnlyInIds(ReadOnlySpan<char> path, Endpoint? endpoint)
    {
        if (
            endpoint is not RouteEndpoint { RoutePattern.PathSegments: var pattern }
            || endpoint.Metadata.GetMetadata<QueryMembers>() is null
        )
            return false;
        var place = -1;
        foreach (var segment in path.Split('/'))
        {
            var isParameter = pattern.ElementAtOrDefault(place++) is { Parts: [{ IsParameter: true }] };
            if (path[segment].ContainsAnyExcept(isParameter ? OfIds : Own))
                return false;
        }

        return true;
    }

    // Whoever asks as of a proxy sends the whole address.
    private static ReadOnlySpan<char> PathOf(ReadOnlySpan<char> target)
    {
        if (target.IndexOf('?') is >= 0 and var query)
            target = target[..query];
        if (target.StartsWith("/") || target.IndexOf("://") is not (>= 0 and var scheme))
            return target;
        var host = target[(scheme + 3)..];
        return host.IndexOf('/') is >= 0 and var path ? host[path..] : "/";
    }
}
