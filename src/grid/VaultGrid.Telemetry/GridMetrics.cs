using System.Diagnostics.Metrics;
using Npgsql;
using OpenTelemetry.Metrics;

namespace VaultGrid.Telemetry;

/// <summary>What is measured, and where it goes.</summary>
internal static class GridMetrics
{
    private static readonly double[] Seconds = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30];

    public static void AddGridMetrics(this MeterProviderBuilder metrics, TelemetryOptions options) =>
        metrics
            .AddMeter("VaultGrid.*", "Microsoft.Orleans")
            .AddAspNetCoreInstrumentation()
            .AddHttpClientInstrumentation()
            .AddRuntimeInstrumentation()
            .AddNpgsqlInstrumentation()
            .AddView(View)
            .AddExporters(options.Otlp, isScraped: options.Prometheus is not null);

    public static void AddExporters(this MeterProviderBuilder metrics, OtlpOptions? collector, bool isScraped)
    {
        if (collector is not null)
        {
            metrics.AddOtlpExporter(
                (exporter, reader) =>
                {
                    collector.Apply(exporter, "v1/metrics");
                    reader.PeriodicExportingMetricReaderOptions.ExportIntervalMilliseconds = (int)collector.MetricsEvery.TotalMilliseconds;
                }
            );
        }

        // No labels but the instruments' own: a series that somebody has recorded goes on.
        if (isScraped)
            metrics.AddPrometheusExporter(exporter => exporter.ScopeInfoEnabled = false);
    }

    private static MetricStreamConfiguration? View(Instrument instrument)
    {
        // Npgsql names a pool by its connection string, which may hold a password. A process has one pool: only a connection's state tells
        // something.
        string[]? labels = instrument.Meter.Name == "Npgsql" ? ["db.client.connection.state"] : null;

        // The wallet waits for blocks, and brings its own buckets.
        if (instrument is Histogram<double> { Unit: "s", Meter.Name: not "VaultGrid.Wallet" })
            return new ExplicitBucketHistogramConfiguration { Boundaries = Seconds, TagKeys = labels };
        return labels is null ? null : new MetricStreamConfiguration { TagKeys = labels };
    }
}
