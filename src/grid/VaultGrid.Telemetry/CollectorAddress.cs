using OpenTelemetry.Exporter;

namespace VaultGrid.Telemetry;

/// <summary>Tells an exporter of OpenTelemetry where the collector is.</summary>
internal static class CollectorAddress
{
    // Over HTTP the exporter takes the whole address, over gRPC the collector's.
    public static void Apply(this OtlpOptions collector, OtlpExporterOptions exporter, string path)
    {
        exporter.Protocol = collector.Protocol == "grpc" ? OtlpExportProtocol.Grpc : OtlpExportProtocol.HttpProtobuf;
        exporter.Endpoint =
            collector.Protocol == "grpc" ? collector.Endpoint! : new Uri(new Uri(collector.Endpoint!.ToString().TrimEnd('/') + "/"), path);
    }
}
