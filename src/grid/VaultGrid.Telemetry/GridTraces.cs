using OpenTelemetry.Trace;

namespace VaultGrid.Telemetry;

/// <summary>What is traced, how much of it, and where it goes.</summary>
internal static class GridTraces
{
    public static void AddGridTraces(this TracerProviderBuilder traces, OtlpOptions collector, double ratio)
    {
        // What a caller says of sampling is a wish: it is drawn again from the trace's id, which gives the same answer at every relay and
        // silo.
        var drawn = new TraceIdRatioBasedSampler(ratio);
        // Of databases there are metrics only: Npgsql's spans hold the text of every error.
        traces
            .SetSampler(new ParentBasedSampler(drawn, remoteParentSampled: drawn, remoteParentNotSampled: drawn))
            .AddSource("VaultGrid.*")
            .AddAspNetCoreInstrumentation(web => web.Filter = http => !MetricsListener.Took(http))
            .AddHttpClientInstrumentation()
            .AddOtlpExporter(exporter => collector.Apply(exporter, "v1/traces"));
    }
}
