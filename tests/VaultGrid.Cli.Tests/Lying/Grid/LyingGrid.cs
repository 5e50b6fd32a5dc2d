using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>
/// A real grid whose relay and silo do as a test says: command line, <see cref="Relay"/>, real relay and silo, <see cref="Silo"/>, real
/// enclaves. Two clusters of three nodes, with the key <c>treasury</c> in each. The classes of <see cref="LyingGridTest"/> share one.
/// </summary>
public sealed class LyingGrid : IAsyncLifetime
{
    private readonly LocalGridOptions _options;

    public LyingGrid()
        : this(new LocalGridOptions { Clusters = 2 }) { }

    private LyingGrid(LocalGridOptions options) => _options = options;

    /// <summary>The grid itself. Its <c>Client</c> goes past the lying relay, but not past the lying silo.</summary>
    internal LocalVaultGrid Real { get; private set; } = null!;

    internal LyingRelay Relay { get; private set; } = null!;

    internal LyingSilo Silo { get; } = new();

    // Silos in one process share their meters, so one that is scraped gets its own.
    private LocalGridOptions Intercepted =>
        _options with
        {
            Inside = _options.MetricsPort is null ? new SiloInside() : null,
            Between = Silo.Intercept,
        };

    /// <summary>A grid for one test, which leaves it unfit for others.</summary>
    internal static async Task<LyingGrid> StartAsync(LocalGridOptions options)
    {
        var grid = new LyingGrid(options);
        await grid.InitializeAsync();
        return grid;
    }

    /// <summary>The same with certified nodes that form no cluster yet.</summary>
    internal static async Task<LyingGrid> StartUnformedAsync(LocalGridOptions options, Action<LocalVaultGrid>? prepare = null)
    {
        var grid = new LyingGrid(options);
        grid.Real = LocalVaultGrid.Prepare(grid.Intercepted, TimeProvider.System);
        prepare?.Invoke(grid.Real);
        await grid.Real.StartAsync(CancellationToken.None);
        await grid.Real.CertifyAsync(CancellationToken.None);
        grid.Relay = new LyingRelay(grid.Real);
        await grid.Relay.StartAsync();
        return grid;
    }

    public async ValueTask InitializeAsync()
    {
        Real = await LocalVaultGrid.BringUpAsync(Intercepted, KeyId.Parse("treasury"), TimeProvider.System, CancellationToken.None);
        Relay = new LyingRelay(Real);
        await Relay.StartAsync();
    }

    /// <summary>Ends all lies, and fails if one of them threw or met no call.</summary>
    internal void BeHonest()
    {
        string[] faults = [.. Relay.EndLies(), .. Silo.EndLies()];
        Assert.True(faults.Length == 0, string.Join('\n', faults));
    }

    public async ValueTask DisposeAsync()
    {
        if (Relay is not null)
            await Relay.DisposeAsync();
        if (Real is not null)
            await Real.DisposeAsync();
        await Silo.DisposeAsync();
    }
}
