using System.Diagnostics;
using Microsoft.AspNetCore.Connections.Features;
using VaultGrid.Client.Operations;

namespace VaultGrid.Relay;

/// <summary>Lets nobody through to the resources who hasn't been verified, counted and given a time limit.</summary>
internal sealed class CallerMiddleware(
    RequestDelegate next,
    CallerCheck check,
    LocalConsoleDoor local,
    CallerLimits limits,
    RelayLimits bounds,
    Readiness readiness,
    TimeProvider time
)
{
    public async Task InvokeAsync(HttpContext http)
    {
        if (IsOpen(http.Request.Path) || Has<OpenToAll>(http))
        {
            await next(http);
            return;
        }

        var who = local.Serves(http)
            ? local.Check(http.Request)
            : check.Check(
                http.Connection.ClientCertificate,
                Forwarded.Of(http.Request.Headers),
                Has<OpenToRelays>(http),
                Overdue(http),
                Has<OpenToAdmins>(http)
            );
        if (!who.Is(out var caller, out var refusal))
        {
            // A renewed certificate comes with a new connection, and this one would be refused for ever.
            http.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
            await new ProblemResult(refusal).ExecuteAsync(http);
            return;
        }

        if (readiness.Unconnected is { } waiting)
        {
            await new ProblemResult(waiting).ExecuteAsync(http);
            return;
        }

        using var admission = limits.Admit(caller, IsWork(http), StepOf(http));
        if (admission.Refusal is { } tooMuch)
        {
            await new ProblemResult(tooMuch, admission.RetryAfter).ExecuteAsync(http);
            return;
        }

        http.Features.Set(caller);
        if (Activity.Current is { IsAllDataRequested: true } trace)
            Describe(trace, http, caller);
        await (IsStream(http) ? next(http) : WithinTimeAsync(http));
    }

    private static bool IsOpen(PathString path) =>
        path.StartsWithSegments("/health", StringComparison.Ordinal) || path.StartsWithSegments("/openapi", StringComparison.Ordinal);

    private static bool IsWork(HttpContext http) =>
        !HttpMethods.IsGet(http.Request.Method) && !Has<OnlyReads>(http) && !Has<BringsLists>(http);

    private static PaymentStep StepOf(HttpContext http) => http.GetEndpoint()?.Metadata.GetMetadata<OfPayment>()?.Step ?? PaymentStep.None;

    // A stream has no end. It checks its caller again for each message.
    private static bool IsStream(HttpContext http) => http.GetEndpoint()?.Metadata.GetMetadata<GrpcMethod>() == GrpcMethod.FollowEvents;

    private static OverdueLists Overdue(HttpContext http) => Has<BringsLists>(http) ? OverdueLists.Tolerated : OverdueLists.Refused;

    private static bool Has<T>(HttpContext http)
        where T : class => http.GetEndpoint()?.Metadata.GetMetadata<T>() is not null;

    // The route and not the path: names of spans are few, and whom they are about stands in the tags.
    private static void Describe(Activity trace, HttpContext http, Caller caller)
    {
        if (http.GetEndpoint() is RouteEndpoint endpoint)
            trace.DisplayName = $"{http.Request.Method} {endpoint.RoutePattern.RawText}";
        trace.SetTag("vaultgrid.caller", caller.ToString());
    }

    private async Task WithinTimeAsync(HttpContext http)
    {
        var gone = http.RequestAborted;

        // A gRPC deadline can shorten the relay's limit, never lengthen it.
        var deadline = GrpcProtocol.IsCall(http.Request) ? GrpcProtocol.Timeout(http.Request) : null;
        var allowed = deadline < bounds.RequestTimeout ? deadline.Value : bounds.RequestTimeout;
        using var limit = new CancellationTokenSource(allowed, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(gone, limit.Token);
        http.RequestAborted = either.Token;
        try
        {
            await next(http);
        }
        catch (OperationCanceledException)
            when (limit.IsCancellationRequested && !gone.IsCancellationRequested && !http.Response.HasStarted)
        {
            http.RequestAborted = gone;
            var late = new Refusal(
                RefusalCode.GridUnavailable,
                $"the grid did not answer within {allowed.TotalSeconds:0.###} seconds; ask again: what was begun is not lost"
            );
            await new ProblemResult(late, status: allowed == deadline ? StatusCodes.Status504GatewayTimeout : null).ExecuteAsync(http);
        }
        finally
        {
            http.RequestAborted = gone;
        }
    }
}

/// <summary>Marks what holds nothing of a grid and needs no caller: a page has to load before it can say why its user is refused.</summary>
internal sealed class OpenToAll;

/// <summary>Marks what gives the grid no work, whatever its HTTP method: every gRPC call is a POST.</summary>
internal sealed class OnlyReads
{
    public static OnlyReads Instance { get; } = new();
}

/// <summary>Marks what a relay may ask for itself: public data that it needs to do its work.</summary>
internal sealed class OpenToRelays
{
    public static OpenToRelays Instance { get; } = new();
}

/// <summary>
/// Marks the way of newer revocation lists, which must stay open where the old ones have run out: else nobody could ever bring any.
/// </summary>
internal sealed class BringsLists
{
    public static BringsLists Instance { get; } = new();
}

/// <summary>Marks one of the calls of a payment.</summary>
internal sealed record OfPayment(PaymentStep Step);

/// <summary>Marks an endpoint that administrators may call with their own certificates.</summary>
internal sealed class OpenToAdmins
{
    public static OpenToAdmins Instance { get; } = new();
}
