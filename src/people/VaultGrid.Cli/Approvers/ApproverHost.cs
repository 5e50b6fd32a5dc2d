using System.Net.Sockets;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>The approver's web server. Its pages come from this program, and it forwards no call of theirs to the grid as it is.</summary>
internal static class ApproverHost
{
    private const int MaxBodyBytes = 64 * 1024;
    private const int MaxConnections = 1024;

    private static readonly TimeSpan ClockCheck = TimeSpan.FromSeconds(5);

    /// <summary>Serves until the command is stopped, or its hours are over.</summary>
    public static async Task<Report> RunAsync(Invocation run, IApproverDoor door, int? hours, bool opensBrowser = false)
    {
        // Whatever must be typed for the connection is asked for now, and not at a page's first call.
        _ = run.Verifier;
        await using var app = Build(run, door);
        try
        {
            await app.StartAsync(run.Cancellation);
        }
        catch (Exception fault) when (fault is IOException or SocketException)
        {
            throw CommandEndedException.Usage(
                $"can't listen: {fault.Message}",
                "stop the approver that runs already, or give another port"
            );
        }

        using var browser = opensBrowser ? new BrowserLaunch(door.Address) : null;
        run.Screen.Show(
            new Report(new JsonObject { ["console"] = door.Address }).Field("console", door.Address).Line("ready; Ctrl-C stops it")
        );

        await using var deadline = hours is { } limit ? StopAt(run.Now.AddHours(limit), run, app.Lifetime) : null;
        await app.WaitForShutdownAsync(run.Cancellation);
        return Report.ShownAlready;
    }

    // One long timer would stand still while a laptop sleeps.
    private static ITimer StopAt(DateTimeOffset end, Invocation run, IHostApplicationLifetime lifetime)
    {
        return run.Time.CreateTimer(_ => StopIfDue(), null, TimeSpan.Zero, ClockCheck);

        void StopIfDue()
        {
            if (run.Now < end || lifetime.ApplicationStopping.IsCancellationRequested)
                return;
            run.Screen.Progress("the approver's hours are over: start it again to go on");
            lifetime.StopApplication();
        }
    }

    private static WebApplication Build(Invocation run, IApproverDoor door)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddRoutingCore();
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.AddServerHeader = false;
                kestrel.Limits.MaxRequestBodySize = MaxBodyBytes;
                kestrel.Limits.MaxConcurrentConnections = MaxConnections;
                door.Listen(kestrel);
            });
        var app = builder.Build();
        app.Use((http, next) => GuardAsync(http, next, door.Origin));
        ConsoleSite.MapForApprover(app, door.IsForReviewer);

        var routes = new ApproverRoutes(app, run, door);
        routes.Get("/console/api/caller", call => Task.FromResult(call.Person.Identity.Uri));
        var cases = new CaseRoutes();
        cases.Map(routes);
        if (door.IsForReviewer)
        {
            cases.MapDeciding(routes);
            return app;
        }

        new RequestRoutes().Map(routes);
        new DepositRoutes().Map(routes);
        WalletRoutes.Map(routes);
        KeyListing.Map(routes);
        KeyRoutes.Map(routes);
        FreezeRoutes.Map(routes);
        door.Map(routes);
        return app;
    }

    // A site whose name is made to resolve to this address is its own origin, so the host's name is checked too.
    private static Task GuardAsync(HttpContext http, RequestDelegate next, string origin)
    {
        http.Response.Headers.XContentTypeOptions = "nosniff";
        if ($"{http.Request.Scheme}://{http.Request.Host}" == origin && BrowserCalls.IsAllowed(http.Request))
            return next(http);
        var refusal = new Refusal(RefusalCode.CallerRefused, $"the approver answers only its own pages, at {origin}{ConsoleSite.Root}");
        return ApproverRoutes.RefuseAsync(http.Response, CommandEndedException.Refused(refusal), StatusCodes.Status403Forbidden);
    }
}
