using System.Net;
using System.Reflection;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Engine;

/// <summary>How Orleans runs in this process.</summary>
public sealed class GridEngineOptions
{
    /// <summary>
    /// Where state is kept. A silo with SQLite files is the only one: it listens to no others, so address and ports mean nothing to it.
    /// </summary>
    public StorageOptions Storage { get; set; } = new();

    /// <summary>What other silos call this one.</summary>
    /// <value>The machine's name.</value>
    public string Name { get; set; } = Environment.MachineName;

    /// <summary>Silos with the same id form one cluster.</summary>
    /// <value>vaultgrid</value>
    public string ClusterId { get; set; } = "vaultgrid";

    /// <summary>Names the stored state: it stays the same when the cluster id changes.</summary>
    /// <value>vaultgrid</value>
    public string ServiceId { get; set; } = "vaultgrid";

    /// <summary>Where other silos and clients reach this one.</summary>
    /// <value>127.0.0.1</value>
    public IPAddress Address { get; set; } = IPAddress.Loopback;

    /// <summary>Port for other silos.</summary>
    /// <value>11111</value>
    public int SiloPort { get; set; } = 11111;

    /// <summary>Port for clients; 0 for none.</summary>
    /// <value>30000</value>
    public int GatewayPort { get; set; } = 30000;

    /// <summary>Keys (<c>cluster/node</c>) of the enclaves attached to this process; fixed when it starts.</summary>
    public IList<string> Enclaves { get; } = [];

    /// <summary>Grain classes whose grains run only where the enclave with their key is attached.</summary>
    public IList<Type> AttachedGrains { get; } = [];

    /// <summary>Where grain classes, stored types and converters are.</summary>
    public IList<Assembly> Assemblies { get; } = [];

    /// <summary>An activation that was not used for so long is ended.</summary>
    /// <value>15 minutes</value>
    public TimeSpan CollectionAge { get; set; } = TimeSpan.FromMinutes(15);

    /// <summary>A call that is not answered within this time fails.</summary>
    /// <value>30 seconds</value>
    public TimeSpan ResponseTimeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>So many calls may wait for one activation; more are refused.</summary>
    /// <value>5000</value>
    public int MaxQueuedCalls { get; set; } = 5000;
}
