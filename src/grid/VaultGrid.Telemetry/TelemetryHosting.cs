using Microsoft.AspNetCore.Server.Kestrel.Core;
using OpenTelemetry.Resources;

namespace VaultGrid.Telemetry;

/// <summary>Puts telemetry into a silo or a relay, where it is configured.</summary>
public static class TelemetryHosting
{
    /// <summary>
    /// Adds what the section <see cref="TelemetryOptions.Section"/> asks for. Call it before anything that listens or traces, and
    /// after checking that the section binds: the binder's own message would quote a collector's address, which may hold a key.
    /// </summary>
    /// <param name="builder">The application.</param>
    /// <param name="service">What the process is: <c>vaultgrid-silo</c> or <c>vaultgrid-relay</c>.</param>
    /// <param name="instance">Which one of its kind.</param>
    /// <returns>True where calls are traced.</returns>
    /// <exception cref="InvalidDataException">The settings contradict each other, or one is out of range.</exception>
    public static bool AddVaultGridTelemetry(this WebApplicationBuilder builder, string service, string instance)
    {
        ArgumentNullException.ThrowIfNull(builder);
        if (Read(builder.Configuration) is not { } options)
            return false;

        var telemetry = builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddService(service, serviceNamespace: "vaultgrid", serviceInstanceId: instance))
            .WithMetrics(metrics => metrics.AddGridMetrics(options));
        if (options.Prometheus is { } prometheus)
        {
            builder.Services.AddSingleton(prometheus);
            builder.Services.Configure<KestrelServerOptions>(kestrel => MetricsListener.Listen(kestrel, prometheus));
        }

        if (options is not { Otlp: { } collector, TraceRatio: > 0 and var ratio })
            return false;
        telemetry.WithTracing(traces => traces.AddGridTraces(collector, ratio));
        return true;
    }

    /// <summary>Answers on the metrics' own port, where there is one, before anything else sees the request.</summary>
    public static WebApplication UseVaultGridTelemetry(this WebApplication app)
    {
        ArgumentNullException.ThrowIfNull(app);
        if (app.Services.GetService<PrometheusOptions>() is not null)
            app.MapWhen(MetricsListener.Took, MetricsListener.Answer);
        return app;
    }

    private static TelemetryOptions? Read(ConfigurationManager configuration)
    {
        var section = configuration.GetSection(TelemetryOptions.Section);
        if (!section.Exists())
            return null;
        var options = section.Get<TelemetryOptions>() ?? new TelemetryOptions();
        return TelemetryOptionsCheck.Fault(options) is { } fault ? throw new InvalidDataException(fault) : options;
    }
}
