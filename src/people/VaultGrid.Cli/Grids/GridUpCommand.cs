using VaultGrid.Client;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Grids;

/// <summary>A development grid on this machine that stays up until it is told to stop.</summary>
internal sealed class GridUpCommand()
    : LeafCommand(
        "up",
        "Bring up a development grid on this machine; Ctrl-C stops it",
        "vaultgrid grid up --clusters 3 --nodes 3 --directory .grid"
    )
{
    private readonly Option<bool> _desk = Inputs.Flag(
        "--desk",
        "A desk to try: --chain, --custody shared under the first day's rules, two approvers, the agent, a deposit and a payment that waits"
    );
    private readonly Option<int> _clusters = Inputs.Optional("--clusters", "How many clusters", 1);
    private readonly Option<int> _nodes = Inputs.Optional("--nodes", "How many nodes in each", 3);
    private readonly Option<int> _sites = Inputs.Optional<int>(
        "--sites N",
        "Bring up this many whole grids under the same Root, each with its own administrators and a single node, and no key"
    );
    private readonly Option<int> _port = Inputs.Optional("--port", "Port of the relay; 0 takes a free port", LocalGridOptions.UsualPort);
    private readonly Option<int> _consolePort = Inputs.Optional<int>(
        "--console-port PORT",
        "Port of the web console on localhost [default: as before, 8444 beside 8443, or a free port]"
    );
    private readonly Option<string?> _directory = Inputs.Optional(
        "--directory DIR",
        "Where the files go, and stay: a grid that was left there goes on [default: a temporary directory, removed at the end]"
    );
    private readonly Option<string?> _database = Inputs.Optional(
        "--database CONNECTION",
        "Keep the state in this PostgreSQL database, empty at first: 'Host=…;Username=…;Database=…' [default: as before, or SQLite files]"
    );
    private readonly Option<KeyId> _key = Inputs.KeyOption("--key", "Name of the key made in each cluster", "treasury");
    private readonly Option<string> _custody = Inputs
        .Optional(
            "--custody",
            "How the nodes hold that key: each a copy; or each a share, under rules and with a tested backup, as for funds",
            KeyCustody.Copied.Name()
        )
        .Among(KeyCustody.Copied.Name(), KeyCustody.Shared.Name());
    private readonly Option<bool> _bootstrap = Inputs.Flag(
        "--bootstrap-trust",
        "Make the Bootstrap Trust for Trust operators' own keys, of the nodes of cluster 1, unless there is one"
    );
    private readonly Option<bool> _chain = Inputs.Flag(
        "--chain",
        "Start a local EVM chain (anvil) too, and give the key a funded account for 'vaultgrid wallet'"
    );
    private readonly Option<int> _chainPort = Inputs.Optional<int>(
        "--chain-port PORT",
        "Port of that chain's node; implies --chain [default: a free port]"
    );
    private readonly Option<string> _adapter = Inputs
        .Optional("--adapter", "What the enclaves rest on; hardware is emulated by SoftHSM2 and swtpm", "software")
        .Among("software", "pkcs11", "tpm");
    private readonly Option<bool> _withoutWitnesses = Inputs.Flag(
        "--without-witnesses",
        "Let a node start while others of the cluster are down; a store that was put back goes unnoticed"
    );
    private readonly Option<string?> _image = Inputs.Optional(
        "--image DIR",
        "Boot the last node of cluster 1 under QEMU, from what 'make image' has made"
    );
    private readonly Option<int?> _metricsPort = Inputs.Optional<int?>(
        "--metrics-port PORT",
        "Port at which the silo's metrics can be fetched by Prometheus"
    );
    private readonly Option<Uri?> _collector = new("--collector")
    {
        Description = "Where traces and metrics go: OTLP over HTTP",
        HelpName = "URL",
        CustomParser = result =>
        {
            if (Uri.TryCreate(result.Tokens[0].Value, UriKind.Absolute, out var url) && url.Scheme is "http" or "https")
                return url;
            result.AddError("--collector is a URL: http://host:4318");
            return null;
        },
    };

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (clusters, nodes, port) = (run.Get(_clusters), run.Get(_nodes), run.Get(_port));
        if (clusters is < 1 or > 16 || nodes is < 1 or > 16)
            throw CommandEndedException.Usage("--clusters and --nodes are 1 to 16");
        if (port is < 0 or > 65535)
            throw CommandEndedException.Usage("--port is 0 to 65535");
        if (run.Get(_consolePort) is < 0 or > 65535)
            throw CommandEndedException.Usage("--console-port is 0 to 65535");
        if (run.Get(_metricsPort) is < 1 or > 65535)
            throw CommandEndedException.Usage("--metrics-port is 1 to 65535");
        if (run.Get(_chainPort) is < 0 or > 65535)
            throw CommandEndedException.Usage("--chain-port is 0 to 65535");
        if (run.Get(_database) is { } database && database.AsSpan().IndexOfAny('=', '/') < 0)
            throw CommandEndedException.Usage(
                "--database is a postgres:// URL or a connection string, such as 'Host=localhost;Username=me;Database=grid'"
            );
        if (run.Get(_desk) && run.IsGiven(_custody) && run.Get(_custody) != KeyCustody.Shared.Name())
            throw CommandEndedException.Usage("--desk has a shared key", "leave --custody out");
        try
        {
            var leftSites = run.Get(_directory) is { } directory ? LeftSites.Find(directory) : null;
            if (leftSites is not null || run.IsGiven(_sites))
                return await RunSitesAsync(run, leftSites);
            var left = run.Get(_directory) is { } place ? LeftGrid.Find(place) : null;
            var options = Asked(run, left ?? new LocalGridOptions { Directory = run.Get(_directory), Port = port });
            if (options is { Custody: KeyCustody.Shared, Nodes: < 3 } && left is null)
                throw CommandEndedException.Usage(
                    $"{(run.Get(_desk) ? "--desk" : "--custody shared")} takes at least 3 nodes",
                    "leave --nodes out"
                );
            KeyId? key = left is not null && !run.IsGiven(_key) ? null : run.Get(_key);
            await using var grid = await LocalVaultGrid.BringUpAsync(options, key, run.Time, run.Cancellation);
            TrustId? chain = run.Get(_bootstrap) ? await LocalTrusts.BootstrapAsync(grid, run.Cancellation) : null;
            await PinAsync(run, grid, grid.Ceremony.PinsFile, chain);
            key ??= await FirstKeyAsync(grid, run.Cancellation);
            var custody = await CustodyOfAsync(run, grid, key.Value);
            if (custody == KeyCustody.Shared && !grid.IsLeft)
                await LocalBackup.MakeAsync(run, grid, key.Value);
            if (grid.Chain is not null)
                await OpenAccountAsync(run, grid, key.Value);
            await using var desk = run.Get(_desk) ? new LocalDesk(grid, key.Value) : null;
            if (desk is not null)
                await desk.OpenAsync(run);

            // Shown now, because the command's end is the grid's.
            run.Screen.Show(GridReport.Ready(grid, key.Value, custody, chain, desk));
            await StayAsync(run, desk?.KeepUpAsync(run.Cancellation) ?? grid.KeepUpAsync(run.Cancellation));
            return Report.ShownAlready;
        }
        catch (LocalGridException failed)
        {
            var hint = run.IsGiven(_database) ? "the database must be running, and be empty or this grid's own" : null;
            throw new CommandEndedException(ExitCode.Refused, "grid.failed", failed.Message, hint);
        }
    }

    private async Task<Report> RunSitesAsync(Invocation run, LocalSitesOptions? left)
    {
        Option[] ofOneGrid = [_desk, _clusters, _key, _custody, _bootstrap, _chain, _chainPort, _image, _database];
        if (Array.Find(ofOneGrid, run.IsGiven) is { } other)
            throw CommandEndedException.Usage($"{other.Name} is for a grid on its own, not for sites: leave it out");
        if (run.IsGiven(_sites) && run.Get(_sites) is < 2 or > LocalSites.Most)
            throw CommandEndedException.Usage($"--sites is 2 to {LocalSites.Most}");
        var each = left?.Each ?? new LocalGridOptions { Nodes = 1, Port = run.Get(_port) };
        var options = new LocalSitesOptions
        {
            Sites = run.IsGiven(_sites) ? run.Get(_sites) : left!.Sites,
            Directory = run.Get(_directory),
            Each = Asked(run, each),
        };
        await using var sites = await LocalSites.BringUpAsync(options, run.Time, run.Cancellation);
        foreach (var site in sites.All)
            await PinAsync(run, site, sites.PinsFile, null);
        run.Screen.Show(SitesReport.Ready(sites));
        await StayAsync(run, sites.KeepUpAsync(run.Cancellation));
        return Report.ShownAlready;
    }

    // Operators and users of Domains may not see a cluster, so they can't learn these pins themselves.
    private static async Task PinAsync(Invocation run, LocalVaultGrid grid, string file, TrustId? bootstrap)
    {
        if (!GridPins.Open(file).Is(out var pins, out _))
            return;
        var verifier = new GridVerifier(grid.Client, pins, new KnownAuthorities(grid.Ceremony.Trusted()), run.Time);
        foreach (var cluster in grid.IsLeft ? [] : grid.Clusters)
            _ = await verifier.GetClusterAsync(cluster, run.Cancellation).OrEnd();
        if (bootstrap is not { } chain)
            return;
        var status = await grid.Client.Trusts.GetChainAsync(chain, run.Cancellation).OrEnd();
        pins.Update(current => current.WithChain(chain, status.First));
    }

    // A grid that goes on is what it was: only what is said expressly can contradict that.
    private LocalGridOptions Asked(Invocation run, LocalGridOptions grid) =>
        grid with
        {
            Clusters = run.IsGiven(_clusters) ? run.Get(_clusters) : grid.Clusters,
            Nodes = run.IsGiven(_nodes) ? run.Get(_nodes) : grid.Nodes,
            Adapter = run.IsGiven(_adapter) ? Enum.Parse<LocalAdapter>(run.Get(_adapter), ignoreCase: true) : grid.Adapter,
            Custody = run.Get(_desk) ? KeyCustody.Shared : Enum.Parse<KeyCustody>(run.Get(_custody), ignoreCase: true),
            HasFirstDayRules = run.Get(_desk),
            Database = run.Get(_database) ?? grid.Database,
            Image = run.Get(_image) ?? grid.Image,
            Port = run.IsGiven(_port) ? run.Get(_port) : grid.Port,
            HasWitnesses = !run.Get(_withoutWitnesses),
            HasNames = true,
            ConsolePort = run.Get(_consolePort),
            MetricsPort = run.Get(_metricsPort),
            Collector = run.Get(_collector),
            Chain =
                run.Get(_desk) || run.Get(_chain) || run.IsGiven(_chainPort)
                    ? new LocalChainOptions
                    {
                        Port = run.Get(_chainPort),
                        BlockTime = TimeSpan.FromSeconds(1),
                        KeepsState = run.Get(_directory) is not null,
                    }
                    : null,
            Progress = new Lines(run.Screen),
        };

    private static async Task<KeyId> FirstKeyAsync(LocalVaultGrid grid, CancellationToken cancellationToken) =>
        await grid.KeysAsync(cancellationToken) is [var first, ..]
            ? first
            : throw new LocalGridException($"the grid in {grid.Directory} was never finished: remove the directory, and start anew");

    // Only the grid that goes on knows what its key is.
    private async Task<KeyCustody> CustodyOfAsync(Invocation run, LocalVaultGrid grid, KeyId key)
    {
        var found = await grid.Client.GetKeyAsync(grid.Clusters.First(), key, run.Cancellation);
        var custody = found.Is(out var status, out _) && KeyKinds.TryParse(status.Kind, out var kind) ? kind.Custody() : KeyCustody.Copied;
        if (run.Get(_desk) && status is not null && !LocalDesk.Fits(status))
            throw new LocalGridException(
                $"the key '{key}' of the grid in {grid.Directory} is no desk's: leave --desk out, or name another directory"
            );
        return run.IsGiven(_custody) && run.Get(_custody) != custody.Name()
            ? throw new LocalGridException(
                $"the key '{key}' of the grid in {grid.Directory} is {custody.Name()}: leave --custody out, or name another directory"
            )
            : custody;
    }

    // A grid that goes on may have other policies, rights and accounts by now: it comes up all the same.
    private static async Task OpenAccountAsync(Invocation run, LocalVaultGrid grid, KeyId key)
    {
        try
        {
            await grid.OpenFundedAccountAsync(grid.Clusters.First(), key, run.Cancellation);
        }
        catch (LocalGridException refused) when (grid.IsLeft)
        {
            run.Screen.Progress($"note: {refused.Message}");
        }
    }

    private static async Task StayAsync(Invocation run, Task keptUp)
    {
        try
        {
            await keptUp;
        }
        catch (OperationCanceledException) when (run.Cancellation.IsCancellationRequested)
        {
            run.Screen.Progress("stopping the grid");
        }
    }

    private sealed class Lines(Screen screen) : IProgress<string>
    {
        public void Report(string value) => screen.Progress(value);
    }
}
