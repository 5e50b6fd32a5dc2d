namespace VaultGrid.LocalGrid;

/// <summary>
/// A whole grid on this machine: every node an enclave process, a silo with the relay in it (or several silos and a relay beside them), its
/// CAs and administrators. What it does goes through the relay with mutual TLS, as a user's calls do. For development, demonstrations,
/// tests and load: everything that separates the parts in production (machines, people, passphrases) is in one place here.
/// </summary>
public sealed partial class LocalVaultGrid : IAsyncDisposable
{
    private const int MaxSilos = 9;

    private readonly LocalGridOptions _options;
    private readonly TimeProvider _time;
    private readonly GridDirectory _directory;
    private readonly List<LocalProcess> _silos;
    private readonly Dictionary<string, string> _environment = [];
    private VaultGridClient? _client;
    private TlsIdentity? _identity;

    private LocalVaultGrid(LocalGridOptions options, GridDirectory directory, TimeProvider time)
    {
        (_options, _time, _directory) = (options, time, directory);
        SetForSilos(options.Settings.Concat(ChainConfiguration.AssumedProfiles()));
        if (directory.Left is { } left)
            Contradiction.Check(options, left);
        var port = ChoosePort();
        if (options.ConsolePort is { } asked)
            _options = options with
            {
                ConsolePort = ConsoleAccess.ChoosePort(asked, IsLeft ? LeftGrid.ConsolePortIn(Directory) : null, port),
            };
        var ceremony = Path.Combine(Directory, "ceremony");
        Ceremony = IsLeft ? LocalCeremony.Reopen(ceremony, options.Site, time) : LocalCeremony.Hold(ceremony, options, time);
        Nodes =
        [
            .. from place in Enumerable.Range(0, options.Clusters + options.SmallClusters)
            from node in Enumerable.Range(1, place < options.Clusters ? options.Nodes : 1)
            let cluster = (options.Site?.Number ?? 1) + place
            let id = new NodeId(new ClusterId((uint)cluster), (uint)node)
            select new LocalNode(
                id,
                Path.Combine(Directory, $"node-{cluster}-{node}"),
                Path.Combine(directory.Sockets, $"{cluster}-{node}.sock"),
                options
            )
            {
                Between = options.Between,
            },
        ];
        Address = new Uri($"https://127.0.0.1:{port}");
        if (_options.ConsolePort is { } console)
            ConsoleAddress = ConsoleAccess.Open(Ceremony, console);
        (_silos, Relay) = MakeProcesses(port);
    }

    /// <summary>Where everything is.</summary>
    public string Directory => _directory.Path;

    /// <summary>True where it goes on with what an earlier one left in its directory.</summary>
    public bool IsLeft => _directory.Left is not null;

    /// <summary>Its name among <see cref="LocalSites"/>, such as <c>site-2</c>; null for a grid on its own.</summary>
    public string? SiteName => _options.Site?.Name;

    /// <summary>The relay's address.</summary>
    public Uri Address { get; }

    /// <summary>The address of the web console with its token, where <see cref="LocalGridOptions.ConsolePort"/> asks for one.</summary>
    public Uri? ConsoleAddress { get; }

    /// <summary>CAs, administrators and files.</summary>
    public LocalCeremony Ceremony { get; }

    /// <summary>Every node, by cluster and number.</summary>
    public IReadOnlyList<LocalNode> Nodes { get; }

    /// <summary>The silo process; the first, where there are several.</summary>
    public LocalProcess Silo => _silos[0];

    /// <summary>That silo's configuration file.</summary>
    public string SiloFile => Path.Combine(Directory, "silo", "silo.json");

    /// <summary>Every silo process, each with its share of the enclaves at its sockets.</summary>
    public IReadOnlyList<LocalProcess> Silos => _silos;

    /// <summary>The process that serves the REST interface: where there is one silo, that silo itself.</summary>
    public LocalProcess Relay { get; }

    /// <summary>The PostgreSQL server, where the grid has one of its own.</summary>
    public LocalProcess? Database => _ownDatabase?.Server;

    /// <summary>The clusters.</summary>
    public IEnumerable<ClusterId> Clusters => Nodes.Select(node => node.Id.Cluster).Distinct();

    /// <summary>The grid through the relay, as the client <c>vaultgrid://client/local</c>.</summary>
    public IVaultGrid Client => _client ?? throw new InvalidOperationException("The grid has not been started.");

    /// <summary>Who the client is; its certificate signs calls.</summary>
    public TlsIdentity Identity => _identity ?? throw new InvalidOperationException("The grid has not been started.");

    /// <summary>Keys that nodes generate together.</summary>
    public LocalSharedKeys SharedKeys => new(this, NewCaller(Client.SharedKeys));

    /// <summary>Requests, approvals and their execution.</summary>
    public LocalRequests Requests => new(Ceremony, Client, _time);

    /// <summary>Trusts, their signing and sealing.</summary>
    public LocalTrusts Trusts => new(Client.Trusts);

    internal int Quorum => _options.Quorum;

    internal TimeProvider Time => _time;

    /// <summary>Holds the CA ceremony, or opens the one of the grid that was left in the directory; starts nothing.</summary>
    /// <exception cref="LocalGridException">
    /// The options can't be met: too many silos, a port that is taken, a directory that holds something else.
    /// </exception>
    public static LocalVaultGrid Prepare(LocalGridOptions options, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(time);
        if (options.Silos is < 1 or > MaxSilos)
            throw new LocalGridException($"a grid on this machine has 1 to {MaxSilos} silos, not {options.Silos}");
        var directory = GridDirectory.Take(options.Directory);
        try
        {
            return new LocalVaultGrid(options, directory, time);
        }
        catch
        {
            directory.Dispose();
            throw;
        }
    }

    /// <summary>
    /// The whole way: processes, certificates, members, and in each cluster the key <paramref name="key"/> on every node. A grid that was
    /// left in the directory has all that, and is only started.
    /// </summary>
    /// <param name="options">What the grid looks like.</param>
    /// <param name="key">The name of each cluster's key; null for none, or for whatever a grid that goes on has.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <exception cref="LocalGridException">A part failed; everything was stopped again, and what was made is gone.</exception>
    public static async Task<LocalVaultGrid> BringUpAsync(
        LocalGridOptions options,
        KeyId? key,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var grid = Prepare(options, time);
        try
        {
            await grid.BringUpAsync(key, cancellationToken).ConfigureAwait(false);
            return grid;
        }
        catch
        {
            await grid.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>One node.</summary>
    public LocalNode Node(NodeId id) => Nodes.Single(node => node.Id == id);

    /// <summary>Stops every process, silo first, and removes what was made in a temporary place or never finished.</summary>
    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        _identity?.Dispose();
        if (_options.Inside is { } inside)
            await inside.DisposeAsync().ConfigureAwait(false);
        await Relay.DisposeAsync().ConfigureAwait(false);
        await Task.WhenAll(_silos.Select(silo => silo.DisposeAsync().AsTask())).ConfigureAwait(false);
        if (Chain is { } chain)
            await chain.DisposeAsync().ConfigureAwait(false);
        if (_ownDatabase is { } database)
            await database.DisposeAsync().ConfigureAwait(false);
        await Task.WhenAll(Nodes.Select(node => node.StopAsync().AsTask())).ConfigureAwait(false);
        Ceremony.Dispose();
        _directory.Dispose();
    }

    internal async Task BringUpAsync(KeyId? key, CancellationToken cancellationToken)
    {
        if (IsLeft)
        {
            // The start checks the grid's own client, which would fail under lists that have run out.
            Ceremony.RequireValidCertificates();
            Ceremony.RenewLists();
        }

        await StartAsync(cancellationToken).ConfigureAwait(false);
        if (IsLeft)
            await GoOnAsync(key, cancellationToken).ConfigureAwait(false);
        else
            await MakeAsync(key, cancellationToken).ConfigureAwait(false);
    }

    private int ChoosePort()
    {
        if (_options.MetricsPort is { } metrics)
            FreePort.Demand(metrics, "metrics");
        if (_options.Port != 0)
        {
            FreePort.Demand(_options.Port, "the relay");
            return _options.Port;
        }

        // Whoever has the grid's address finds it again, where that can be.
        if (!IsLeft || LeftGrid.PortIn(Directory) is not { } before)
            return FreePort.Take();
        if (FreePort.IsFree(before))
            return before;
        var port = FreePort.Take();
        Say($"port {before}, where the relay was, is taken by another program: it is at {port} now");
        return port;
    }

    private LocalProcess MakeProcess(string name, string program, string configuration)
    {
        var directory = Path.Combine(Directory, name);
        DurableFile.CreateDirectory(directory);
        var file = Path.Combine(directory, $"{name}.json");
        DurableFile.Write(file, configuration);
        return new LocalProcess(
            name,
            LocalProgram.Find(program),
            ["run", "--config", file],
            Path.Combine(directory, $"{name}.log"),
            _environment
        );
    }

    // Counts from a process's next start. What is set first stays.
    private void SetForSilos(IEnumerable<KeyValuePair<string, string>> settings)
    {
        foreach (var (key, value) in settings)
            _environment.TryAdd(key.Replace(":", "__", StringComparison.Ordinal), value);
    }
}
