using System.Net;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace VaultGrid.Telemetry;

/// <summary>The metrics' own port: it answers <c>GET /metrics</c> and nothing else, and no other port answers that.</summary>
internal sealed class MetricsListener
{
    private static readonly MetricsListener Mark = new();

    public static void Listen(KestrelServerOptions kestrel, PrometheusOptions prometheus)
    {
        kestrel.AddServerHeader = false;
        kestrel.Listen(prometheus.Listen == "*" ? IPAddress.IPv6Any : IPAddress.Parse(prometheus.Listen), prometheus.Port, listen =>
        {
            listen.Protocols = HttpProtocols.Http1;
            listen.Use(next =>
                connection =>
                {
                    connection.Features.Set(Mark);
                    return next(connection);
                }
            );
        });
    }

    /// <summary>True for what came in on this port.</summary>
    public static bool Took(HttpContext http) => http.Features.Get<MetricsListener>() is not null;

    public static void Answer(IApplicationBuilder port)
    {
        port.UseOpenTelemetryPrometheusScrapingEndpoint(http => http.Request.Path == "/metrics" && HttpMethods.IsGet(http.Request.Method));
        port.Run(http =>
        {
            http.Response.StatusCode = StatusCodes.Status404NotFound;
            return Task.CompletedTask;
        });
    }
}
