using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Hosting;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;

namespace VaultGrid.Telemetry;

/// <summary>Health checks and metrics of a service that has no web server for them: a platform, a node's watcher, a key manager.</summary>
/// <remarks>
/// It exports one meter and the runtime's figures. HTTP clients are left out: a key manager calls its devices' own addresses, and each
/// would become a label.
/// </remarks>
public sealed class ServiceMonitor : IAsyncDisposable
{
    private const int ConnectionLimit = 64;

    private readonly MeterProvider _metrics;
    private readonly WebApplication? _server;
    private readonly Func<string?> _unreadiness;

    private ServiceMonitor(string service, string meter, MonitorOptions options, Func<string?> unreadiness)
    {
        var metrics = Sdk.CreateMeterProviderBuilder()
            .ConfigureResource(resource =>
                resource.AddService(service, serviceNamespace: "vaultgrid", serviceInstanceId: Environment.MachineName)
            )
            .AddMeter(meter)
            .AddRuntimeInstrumentation();
        metrics.AddExporters(
            options.Collector is null ? null : new OtlpOptions { Endpoint = options.Collector },
            options.Listen is not null
        );
        (_metrics, _unreadiness) = (metrics.Build(), unreadiness);
        _server = options.Listen is null ? null : BuildServer(options.Listen);
    }

    /// <summary>Starts what the options ask for; null if that is nothing.</summary>
    /// <param name="service">What the process is, such as <c>vaultgrid-platform</c>.</param>
    /// <param name="meter">The name of its meter.</param>
    /// <param name="options">Where it is watched from.</param>
    /// <param name="unreadiness">Null while the service is ready, else a code that says why not. Anybody may read it.</param>
    /// <exception cref="IOException">The port can't be listened on.</exception>
    public static async Task<ServiceMonitor?> StartAsync(string service, string meter, MonitorOptions options, Func<string?> unreadiness)
    {
        if (options is { Listen: null, Collector: null })
            return null;
        var monitor = new ServiceMonitor(service, meter, options, unreadiness);
        try
        {
            await (monitor._server?.StartAsync() ?? Task.CompletedTask);
            return monitor;
        }
        catch (Exception failure) when (failure is IOException or SocketException)
        {
            await monitor.DisposeAsync();
            throw new IOException($"can't listen on {options.Listen} (--monitor): {failure.GetBaseException().Message}", failure);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
            await _server.DisposeAsync();
        _metrics.Dispose();
    }

    private WebApplication BuildServer(IPEndPoint endpoint)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.Services.AddSingleton(_metrics);
        builder
            .WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.AddServerHeader = false;
                kestrel.Limits.MaxConcurrentConnections = ConnectionLimit;
                kestrel.Listen(endpoint);
            });
        var app = builder.Build();
        app.Use(AnswerHealthAsync);
        MetricsListener.Answer(app);
        return app;
    }

    private Task AnswerHealthAsync(HttpContext http, RequestDelegate next)
    {
        var status = (http.Request.Method, http.Request.Path.Value) switch
        {
            ("GET", "/health/live") => "live",
            ("GET", "/health/ready") => _unreadiness() ?? "ready",
            _ => null,
        };
        if (status is null)
            return next(http);
        http.Response.StatusCode = status is "live" or "ready" ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
        http.Response.ContentType = "application/json";
        return http.Response.WriteAsync(new JsonObject { ["status"] = status }.ToJsonString(), http.RequestAborted);
    }
}
