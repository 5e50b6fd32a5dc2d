using System.Collections.ObjectModel;

namespace VaultGrid.LocalGrid;

/// <summary>What a grid on this machine looks like.</summary>
public sealed record LocalGridOptions
{
    /// <summary>The relay's port for people, beside which the console and a desk have their usual ones.</summary>
    public const int UsualPort = 8443;

    /// <summary>
    /// Where CAs, key files, stores and logs go, and stay once the grid is made: one that was left there goes on (<see cref="LeftGrid"/>).
    /// </summary>
    /// <value>A new directory under the system's temporary one, deleted when the grid is disposed of.</value>
    public string? Directory { get; init; }

    /// <summary>How many clusters.</summary>
    /// <value>1.</value>
    public int Clusters { get; init; } = 1;

    /// <summary>How many nodes in each cluster, each an enclave process of its own.</summary>
    /// <value>3.</value>
    public int Nodes { get; init; } = 3;

    /// <summary>How many more clusters there are, of one node each: for keys that many clusters hold together.</summary>
    /// <value>0.</value>
    public int SmallClusters { get; init; }

    /// <summary>
    /// How many silos there are; the enclaves are attached to them in turn, node by node. More than one share a PostgreSQL.
    /// </summary>
    /// <value>1.</value>
    public int Silos { get; init; } = 1;

    /// <summary>
    /// The connection string of an empty PostgreSQL database for the grid's state; null for one of the grid's own, or SQLite files where
    /// there is one silo.
    /// </summary>
    /// <value>None.</value>
    public string? Database { get; init; }

    /// <summary>Whether a grid with one silo keeps its state in a PostgreSQL too.</summary>
    /// <value>No.</value>
    public bool Postgres { get; init; }

    /// <summary>Whether the grid's own PostgreSQL writes to the disk before it answers (fsync).</summary>
    /// <value>No: what it holds goes with the grid.</value>
    public bool SafeDatabase { get; init; }

    /// <summary>How many administrators there are.</summary>
    /// <value>3.</value>
    public int Admins { get; init; } = 3;

    /// <summary>How many of them must approve.</summary>
    /// <value>2.</value>
    public int Quorum { get; init; } = 2;

    /// <summary>How each cluster holds its first key: copied, or shared among at least three nodes.</summary>
    /// <value>Copied.</value>
    public KeyCustody Custody { get; init; } = KeyCustody.Copied;

    /// <summary>Whether a shared key gets <see cref="FirstDayRules"/>, which need <see cref="Chain"/>.</summary>
    /// <value>No: the quorum approves whatever the enclaves can read, and nothing is paid without it.</value>
    public bool HasFirstDayRules { get; init; }

    /// <summary>What the enclaves rest on; they are provisioned on nothing else.</summary>
    /// <value>Software.</value>
    public LocalAdapter Adapter { get; init; } = LocalAdapter.Software;

    /// <summary>Whether a node's changes and starts wait for the others of its cluster, as in production.</summary>
    public bool HasWitnesses { get; init; } = true;

    /// <summary>
    /// A program that runs in each enclave's place with the same arguments, for tests. Its nodes are provisioned on any adapter.
    /// </summary>
    /// <value>Null: the enclave itself.</value>
    public string? EnclaveProgram { get; init; }

    /// <summary>The directory that <c>make image</c> has filled: the last node of the first cluster boots from it, under QEMU.</summary>
    /// <value>None.</value>
    public string? Image { get; init; }

    /// <summary>The port at which the silo's metrics can be fetched (<c>/metrics</c>); null for none.</summary>
    /// <value>None.</value>
    public int? MetricsPort { get; init; }

    /// <summary>
    /// The port on localhost at which a browser without a certificate reaches the web console; 0 has one chosen, null opens none.
    /// </summary>
    public int? ConsolePort { get; init; }

    /// <summary>A collector of traces and metrics (OTLP over HTTP), to which every call is traced; null for none.</summary>
    /// <value>None.</value>
    public Uri? Collector { get; init; }

    /// <summary>The port of the relay in the silo; 0 takes a free one, the one before where a grid goes on.</summary>
    /// <value>0.</value>
    public int Port { get; init; }

    /// <summary>Whether the relay's limits for one caller are lifted: for one client that plays many.</summary>
    /// <value>No.</value>
    public bool OneCallerForMany { get; init; }

    /// <summary>
    /// Whether the policies of a new grid name its administrators by their roles, and its chain's token. Programs of 0.2.0 can't read such
    /// policies.
    /// </summary>
    /// <value>No.</value>
    public bool HasNames { get; init; }

    /// <summary>A chain of the grid's own, with a token called USDC, for the wallet; null for none.</summary>
    /// <value>None.</value>
    public LocalChainOptions? Chain { get; init; }

    /// <summary>Further settings of every silo, such as <c>VaultGrid:Grains:CheckEvery</c>.</summary>
    /// <value>None.</value>
    public IReadOnlyDictionary<string, string> Settings { get; init; } = ReadOnlyDictionary<string, string>.Empty;

    /// <summary>How long any single step may take before the grid is given up.</summary>
    /// <value>60 seconds.</value>
    public TimeSpan StepTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// The socket at which the silo looks for a node's enclave, from the node and the enclave's own socket: for tests and demonstrations
    /// that put somebody hostile between the two.
    /// </summary>
    /// <value>Null: the enclave's own.</value>
    public Func<NodeId, string, string>? Between { get; init; }

    /// <summary>Runs the silo of a grid on SQLite in place of its process; the grid disposes of it.</summary>
    /// <value>None.</value>
    public ISiloInside? Inside { get; init; }

    /// <summary>Told what happens, in one line each.</summary>
    public IProgress<string>? Progress { get; init; }

    /// <summary>The grid's place among <see cref="LocalSites"/>; null for a grid on its own.</summary>
    internal SitePlace? Site { get; init; }
}
