using System.Text.Json.Nodes;
using VaultGrid.Client.Grains;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Benchmarks;

/// <summary>
/// One cluster of three nodes, each an enclave process, a key on all of them under a policy of 2 of 3 administrators. The silo is a process
/// of its own at first, with the relay; <see cref="MoveSiloInsideAsync"/> starts it anew in this process, on the same state.
/// </summary>
internal sealed class SigningGrid : IAsyncDisposable
{
    private const string Caller = "vaultgrid://client/local";

    // A silo's own default; the local grid's is for developers.
    private static readonly Dictionary<string, string> Quiet = new() { ["Logging:LogLevel:Default"] = "Warning" };

    private readonly LocalVaultGrid _grid;
    private readonly SiloInside _silo = new();

    private SigningGrid(LocalVaultGrid grid, KeyStatus key) =>
        (_grid, Key, Factory) = (grid, key, new ApprovedRequests(grid.Ceremony, key));

    public KeyStatus Key { get; }

    /// <summary>Makes approved requests for <see cref="Key"/>.</summary>
    public ApprovedRequests Factory { get; }

    /// <summary>The grid over REST with mutual TLS.</summary>
    public IVaultGrid Rest => _grid.Client;

    /// <summary>The grid through its grains, in this process.</summary>
    public IVaultGrid Grains { get; private set; } = null!;

    /// <summary>The way to its PostgreSQL.</summary>
    public string Database => (string)JsonNode.Parse(File.ReadAllText(_grid.SiloFile))!["VaultGrid"]!["Storage"]!["Connection"]!;

    public static async Task<SigningGrid> BringUpAsync(CancellationToken cancellationToken, LocalGridOptions? options = null)
    {
        var asked = (options ?? new LocalGridOptions()) with
        {
            StepTimeout = TimeSpan.FromMinutes(2),
            OneCallerForMany = true,
            Settings = Quiet,
        };
        var grid = await LocalVaultGrid.BringUpAsync(asked, null, TimeProvider.System, cancellationToken);
        try
        {
            var policy = grid.Ceremony.Policy(
                KeyId.Parse("bench"),
                2,
                [SigningAlgorithm.EcdsaSecp256k1],
                ApprovedRequests.Patterns.Select(text =>
                    PathPattern.TryParse(text, out var pattern) ? pattern : throw new InvalidOperationException("A fixed pattern.")
                )
            );
            return new SigningGrid(grid, await grid.CreateKeyAsync(grid.Clusters.Single(), policy, cancellationToken));
        }
        catch
        {
            await grid.DisposeAsync();
            throw;
        }
    }

    /// <summary>A connection to the first node's enclave.</summary>
    public EnclaveConnection Enclave() => new(_grid.Nodes[0].Socket);

    /// <summary>Processor time that the enclave processes have used.</summary>
    public TimeSpan EnclaveTime() => Usage.Time(_grid.Nodes.Select(node => node.Process.Id));

    /// <summary>Another way over REST, which repeats nothing.</summary>
    public VaultGridClient NewClient() => _grid.NewClient(retries: 0);

    /// <summary>Processor time that each part of the grid has used, and this process.</summary>
    public Dictionary<string, TimeSpan> ProcessorTimes()
    {
        var times = Parts().ToDictionary(part => part.Name, part => Usage.Time(part.Processes));
        times[_silo.IsRunning ? "silo and caller" : "caller"] = Rate.ProcessorTime();
        if (_grid.Database is { } database)
            times["PostgreSQL"] = Usage.TimeWithChildren(database.Id);
        return times;
    }

    /// <summary>Resident bytes of each part.</summary>
    public IEnumerable<(string Part, long Bytes)> Memory() => Parts().Select(part => (part.Name, part.Processes.Sum(Usage.Memory)));

    /// <summary>Waits until the grid has done what it does behind its callers, such as compiling.</summary>
    public Task SettleAsync(CancellationToken cancellationToken) =>
        Usage.SettleAsync(() => ProcessorTimes().Values.Aggregate((sum, part) => sum + part), cancellationToken);

    public async Task MoveSiloInsideAsync(CancellationToken cancellationToken)
    {
        await _grid.Silo.DisposeAsync();
        if (_grid.Relay != _grid.Silo)
            await _grid.Relay.DisposeAsync();
        await _silo.StartAsync(_grid.SiloFile, Quiet, cancellationToken);
        Grains = GrainVaultGrid.For(_silo.Grains, Caller);
    }

    public async ValueTask DisposeAsync()
    {
        await _silo.DisposeAsync();
        await _grid.DisposeAsync();
    }

    private IEnumerable<(string Name, IEnumerable<int> Processes)> Parts()
    {
        yield return ("enclaves", _grid.Nodes.Select(node => node.Process.Id));
        if (_silo.IsRunning)
            yield break;
        yield return (_grid.Silos.Count == 1 ? "silo" : "silos", _grid.Silos.Select(silo => silo.Id));
        if (_grid.Relay != _grid.Silo)
            yield return ("relay", [_grid.Relay.Id]);
    }
}
