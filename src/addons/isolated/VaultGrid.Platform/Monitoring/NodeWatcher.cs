using System.Diagnostics.Metrics;
using System.Text.Json;
using VaultGrid.Telemetry;
using Meter = System.Diagnostics.Metrics.Meter;

namespace VaultGrid.Platform;

/// <summary>
/// Turns the report of an isolated node's switch into health checks and metrics. It is no part of <c>vaultgrid-node</c>, so that the
/// process with the port can be another user's, and the inner part's program has no web server.
/// </summary>
internal sealed class NodeWatcher(string path, TimeProvider time) : IDisposable
{
    private const int LongestSilenceSeconds = 30;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { RespectRequiredConstructorParameters = true };

    private readonly Meter _meter = new("VaultGrid.Node");

    public Task<ServiceMonitor?> StartAsync(MonitorOptions options)
    {
        _meter.CreateObservableGauge("vaultgrid.node.running", () => IsRunning(Load()) ? 1 : 0, description: "1 while the switch runs.");
        _meter.CreateObservableGauge(
            "vaultgrid.node.fault",
            () => Measure(report => report.HasFault ? 1 : 0),
            description: "1 if the inner part reported a fault, or a part's last turn failed."
        );
        _meter.CreateObservableGauge(
            "vaultgrid.node.lamport.keys",
            () => Measure(report => report.LamportKeys),
            description: "One-time keys that are left for batches of nonces."
        );
        _meter.CreateObservableGauge(
            "vaultgrid.node.logs.set.aside",
            () => Measure(report => report.SetAside),
            description: "Audit logs that were set aside, until the operator removes them."
        );
        _meter.CreateObservableCounter("vaultgrid.node.cycles", () => Measure(report => report.Cycles), description: "Cycles so far.");
        _meter.CreateObservableCounter(
            "vaultgrid.node.turns.failed",
            () => Measure(report => report.FailedTurns),
            description: "Turns of either part that failed since the switch started."
        );
        return ServiceMonitor.StartAsync("vaultgrid-node", _meter.Name, options, Unreadiness);
    }

    public void Dispose() => _meter.Dispose();

    private string? Unreadiness()
    {
        var report = Load();
        return report is { HasFault: true } ? RefusalCode.EnclaveFault.Name()
            : IsRunning(report) ? null
            : RefusalCode.EnclaveDetached.Name();
    }

    // A switch that was killed or hangs leaves its last report behind.
    private bool IsRunning(Report? report) =>
        report is { IsRunning: true } && (time.GetUtcNow() - report.Written).Duration().TotalSeconds <= LongestSilenceSeconds;

    private Measurement<long>[] Measure(Func<Report, long?> measure) =>
        Load() is { } report && measure(report) is { } value ? [new(value)] : [];

    private Report? Load()
    {
        try
        {
            return JsonSerializer.Deserialize<Report>(File.ReadAllBytes(path), Json);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    private sealed record Report(
        DateTimeOffset Written,
        bool IsRunning,
        bool HasFault,
        long Cycles,
        long FailedTurns,
        long? LamportKeys,
        long? SetAside = null
    );
}
