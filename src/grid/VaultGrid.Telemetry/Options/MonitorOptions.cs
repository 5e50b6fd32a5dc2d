using System.Net;

namespace VaultGrid.Telemetry;

/// <summary>Where a <see cref="ServiceMonitor"/> is watched from.</summary>
/// <param name="Listen">Serves health checks and <c>/metrics</c> over plain HTTP; null for no port.</param>
/// <param name="Collector">Is sent the metrics by OTLP over HTTP; null for none.</param>
public sealed record MonitorOptions(IPEndPoint? Listen, Uri? Collector);
