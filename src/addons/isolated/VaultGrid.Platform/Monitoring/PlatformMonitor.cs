using System.Diagnostics.Metrics;
using Microsoft.Data.Sqlite;
using VaultGrid.Telemetry;
using Meter = System.Diagnostics.Metrics.Meter;

namespace VaultGrid.Platform;

/// <summary>
/// A platform's health and metrics. Labels name kinds of calls, refusal codes and its own nodes, never a user or a device.
/// </summary>
internal sealed class PlatformMonitor : IDisposable
{
    private readonly Meter _meter = new("VaultGrid.Platform");
    private readonly PlatformHome _home;
    private readonly Counter<long> _calls;

    public PlatformMonitor(PlatformHome home)
    {
        _home = home;
        _calls = _meter.CreateCounter<long>("vaultgrid.platform.calls", description: "Calls of devices and nodes, by kind and refusal.");
    }

    /// <summary>The server's middleware.</summary>
    public PlatformServer.Answering Count(PlatformServer.Answering answer) =>
        async (peer, call, cancellationToken) =>
        {
            var refusal = RefusalCode.GridUnavailable.Name();
            try
            {
                var outcome = await answer(peer, call, cancellationToken);
                refusal = outcome.Refusal?.Code.Name() ?? "none";
                return outcome;
            }
            finally
            {
                if (!cancellationToken.IsCancellationRequested)
                    _calls.Add(1, new("call", call.GetType().Name), new("refusal", refusal));
            }
        };

    public Task<ServiceMonitor?> StartAsync(PlatformServer server, MonitorOptions options)
    {
        _meter.CreateObservableGauge("vaultgrid.platform.ready", () => Unreadiness() is null ? 1 : 0, description: "1 while it is ready.");
        _meter.CreateObservableGauge("vaultgrid.platform.connections", () => server.Connections, description: "Open connections.");
        _meter.CreateObservableGauge(
            "vaultgrid.platform.connections.limit",
            () => _home.Settings.Connections,
            description: "Connections beyond this number are closed."
        );
        ForEachNode("connected", "1 if the node has called within six minutes.", queue => queue.IsAbsent ? 0 : 1);
        ForEachNode("fault", "1 while a connected node reports a fault.", queue => !queue.IsAbsent && queue.Standing().Fault != "" ? 1 : 0);
        ForEachNode("nonces", "The node's nonces in stock; each request takes one.", queue => queue.Standing().Nonces);
        ForEachNode("requests", "Requests under way at the node.", queue => queue.Standing().Waiting);
        return ServiceMonitor.StartAsync("vaultgrid-platform", _meter.Name, options, Unreadiness);

        void ForEachNode(string name, string description, Func<NodeQueue, long> measure) =>
            _meter.CreateObservableGauge(
                $"vaultgrid.platform.node.{name}",
                () => server.Queues.Select(queue => new Measurement<long>(measure(queue), [new("node", queue.Card.Name)])),
                description: description
            );
    }

    public void Dispose() => _meter.Dispose();

    // Nodes don't count: they come in through the same load balancer, which would keep them from a platform that waits for them.
    private string? Unreadiness()
    {
        try
        {
            _ = _home.Nodes.All();
            _ = _home.Users.UserOf(default);
            return null;
        }
        catch (Exception failed) when (failed is SqliteException or IOException or UnauthorizedAccessException)
        {
            return RefusalCode.GridUnavailable.Name();
        }
    }
}
