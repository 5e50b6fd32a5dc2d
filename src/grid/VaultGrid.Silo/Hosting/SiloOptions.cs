namespace VaultGrid.Silo.Hosting;

/// <summary>
/// How a silo runs. Bound from the section <see cref="Section"/>; the relay's options stand beside these under <c>Relay</c>.
/// </summary>
public sealed class SiloOptions
{
    /// <summary>Where these options stand in the configuration.</summary>
    public const string Section = "VaultGrid";

    /// <summary>The silo's name, by which the grid knows which enclaves it has; it must not change over a restart.</summary>
    /// <value>The machine's name.</value>
    public string Name { get; set; } = Environment.MachineName;

    /// <summary>Where state is kept.</summary>
    public StorageOptions Storage { get; set; } = new();

    /// <summary>The enclaves at this silo's sockets.</summary>
    public IList<EnclaveAttachment> Enclaves { get; } = [];

    /// <summary>Where the silo says whether it lives and serves.</summary>
    public HealthOptions Health { get; set; } = new();

    /// <summary>How silos find each other; a silo with SQLite files is the only one and needs none of it.</summary>
    public MembershipOptions Membership { get; set; } = new();
}

/// <summary>Where state is kept.</summary>
public sealed class StorageOptions
{
    /// <summary><c>sqlite</c> (one silo, nothing to install) or <c>postgres</c> (several silos).</summary>
    /// <value>None: it must be chosen.</value>
    public string Kind { get; set; } = "";

    /// <summary>For <c>sqlite</c>, the directory of the files; made if it does not exist.</summary>
    public string? Directory { get; set; }

    /// <summary>For <c>postgres</c>, the connection string.</summary>
    public string? Connection { get; set; }

    /// <summary>
    /// For <c>postgres</c>, the role with which relays connect. The silo lets it read the list of silos, and nothing else.
    /// </summary>
    /// <value>None.</value>
    public string? RelayRole { get; set; }

    /// <summary>For <c>postgres</c>, the GiB to which the database can grow. No query tells how large the server's disk is.</summary>
    /// <value>None: the check <c>disks</c> leaves the database out.</value>
    public double? DatabaseGiB { get; set; }

    /// <summary>
    /// How long requests stay in the history after they expired, such as <c>365.00:00:00</c>; the audit log keeps what was signed, and who
    /// approved it.
    /// </summary>
    /// <value>For ever.</value>
    public TimeSpan? KeepRequests { get; set; }

    /// <summary>The time after which the journals of failed and cancelled sessions, and of audits, are removed.</summary>
    /// <value>30 days</value>
    public TimeSpan KeepJournals { get; set; } = TimeSpan.FromDays(30);

    /// <summary>The time after which events are removed from the feed.</summary>
    /// <value>30 days</value>
    public TimeSpan KeepEvents { get; set; } = TimeSpan.FromDays(30);
}

/// <summary>An enclave at a socket of this machine, or at a TCP port.</summary>
public sealed class EnclaveAttachment
{
    /// <summary>The node: <c>cluster/node</c>.</summary>
    public string Node { get; set; } = "";

    /// <summary>The enclave's Unix socket.</summary>
    public string Socket { get; set; } = "";

    /// <summary>In place of the socket: where an enclave in a machine of its own listens, as <c>host:port</c>.</summary>
    /// <value>None.</value>
    public string? Address { get; set; }

    /// <summary>The file of 32 random bytes that the enclave at that address has too.</summary>
    /// <value>None.</value>
    public string? LinkKeyFile { get; set; }
}

/// <summary>A plain listener for <c>/health/live</c> and <c>/health/ready</c>, for a silo without the relay's endpoints.</summary>
public sealed class HealthOptions
{
    /// <summary>The IP address to listen on.</summary>
    /// <value><c>127.0.0.1</c></value>
    public string Listen { get; set; } = "127.0.0.1";

    /// <summary>The port; none where null.</summary>
    /// <value>None.</value>
    public int? Port { get; set; }
}

/// <summary>How silos find each other.</summary>
public sealed class MembershipOptions
{
    /// <summary>Silos with the same id form one cluster of silos.</summary>
    /// <value>vaultgrid</value>
    public string ClusterId { get; set; } = "vaultgrid";

    /// <summary>Names the stored state.</summary>
    /// <value>vaultgrid</value>
    public string ServiceId { get; set; } = "vaultgrid";

    /// <summary>The IP address at which others reach this silo.</summary>
    /// <value><c>127.0.0.1</c></value>
    public string Address { get; set; } = "127.0.0.1";

    /// <summary>The port for other silos.</summary>
    /// <value>11111</value>
    public int SiloPort { get; set; } = 11111;

    /// <summary>The port for clients; 0 for none.</summary>
    /// <value>30000</value>
    public int GatewayPort { get; set; } = 30000;
}
