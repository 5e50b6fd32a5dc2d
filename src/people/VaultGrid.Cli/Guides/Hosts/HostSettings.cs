using System.Data.Common;
using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Guides.Hosts;

/// <summary>The configurations of a host's programs (docs/reference/settings.md). With SQLite the relay is inside the silo.</summary>
/// <param name="grid">The description.</param>
/// <param name="host">The host.</param>
/// <param name="own">The host's directory, in which a rehearsal runs.</param>
internal sealed class HostSettings(GridDescription grid, DescribedHost host, string own)
{
    private const int RelayHealthPort = 8480;
    private const int SiloHealthPort = 8080;
    private const int SiloMetricsPort = 9464;
    private const int RelayMetricsPort = 9465;

    public JsonObject Silo
    {
        get
        {
            var silo = new JsonObject
            {
                ["Name"] = host.Name,
                ["Enclaves"] = new JsonArray([
                    .. host.Nodes.Select(node => (JsonNode)new JsonObject { ["Node"] = $"{node}", ["Socket"] = SocketOf(node) }),
                ]),
                ["Grains"] = GrainsSection,
                ["Telemetry"] = Metrics(SiloMetricsPort),
            };
            if (grid.Database is null)
            {
                silo["Storage"] = new JsonObject
                {
                    ["Kind"] = "sqlite",
                    ["Directory"] = IsRehearsal ? $"{own}/silo" : "/var/lib/vaultgrid-silo",
                };
                silo["Relay"] = RelaySection();
            }
            else
            {
                silo["Storage"] = new JsonObject { ["Kind"] = "postgres", ["Connection"] = grid.Database };
                if (RoleOf(grid.RelayDatabase) is { } role && role != RoleOf(grid.Database))
                    silo["Storage"]!["RelayRole"] = role;
                silo["Membership"] = new JsonObject { ["Address"] = host.Address?.ToString() ?? "127.0.0.1" };
                silo["Health"] = new JsonObject { ["Port"] = SiloHealthPort };
            }

            return new JsonObject { ["VaultGrid"] = WithChains(silo) };
        }
    }

    /// <summary>That of a relay of its own; null where the host has none.</summary>
    public JsonObject? OwnRelay
    {
        get
        {
            if (grid.Database is null || !host.HasRelay)
                return null;
            var relay = RelaySection();
            relay["Membership"] = new JsonObject { ["Connection"] = grid.RelayDatabase };
            return new JsonObject
            {
                ["VaultGrid"] = new JsonObject { ["Relay"] = relay, ["Telemetry"] = Metrics(RelayMetricsPort) },
            };
        }
    }

    /// <summary>The chart's values that follow from the description.</summary>
    public JsonObject Values =>
        new()
        {
            ["firstCluster"] = grid.Clusters[0].Number,
            ["clusters"] = grid.Clusters.Count,
            ["nodesPerCluster"] = grid.Nodes.Count / grid.Clusters.Count,
            ["silo"] = new JsonObject { ["settings"] = WithChains(new JsonObject { ["Grains"] = GrainsSection }) },
        };

    // Clients have certificates before the operator first calls, and the first to call would own the grid.
    private JsonObject GrainsSection => new() { ["Rights"] = new JsonObject { ["Founder"] = grid.Operator } };

    private bool IsRehearsal => grid.Deployment == Deployment.Rehearsal;

    /// <summary>A node in the names of units and files.</summary>
    public static string InstanceOf(NodeId node) => $"{node.Cluster}-{node.Index}";

    private static string? RoleOf(string? connection) =>
        new DbConnectionStringBuilder { ConnectionString = connection }.TryGetValue("Username", out var role) ? (string)role : null;

    private static JsonObject Metrics(int port) => new() { ["Prometheus"] = new JsonObject { ["Port"] = port } };

    private JsonObject WithChains(JsonObject silo)
    {
        foreach (var chain in grid.Wallet.Chains)
            (silo["Chains"] ??= new JsonObject())[chain.Name] = chain.Written.DeepClone();
        return silo;
    }

    private string SocketOf(NodeId node) =>
        IsRehearsal ? $"{own}/node-{InstanceOf(node)}.sock" : $"/run/vaultgrid/{InstanceOf(node)}/enclave.sock";

    private JsonObject RelaySection()
    {
        var directory = IsRehearsal ? $"{own}/" : "/etc/vaultgrid/";
        return new JsonObject
        {
            ["Listen"] = IsRehearsal ? "127.0.0.1" : "*",

            // The units can't open a lower port: an address with one is that of a load balancer.
            ["Port"] = grid.Address.Port < 1024 ? 8443 : grid.Address.Port,
            ["HealthPort"] = RelayHealthPort,
            ["CertificateFile"] = $"{directory}relay.pem",
            ["KeyFile"] = $"{directory}relay.key",
            ["PassphraseFile"] = $"{directory}relay.pass",
            ["RootFile"] = $"{directory}root.pem",
            ["AuthoritiesFile"] = $"{directory}authorities.pem",
        };
    }
}
