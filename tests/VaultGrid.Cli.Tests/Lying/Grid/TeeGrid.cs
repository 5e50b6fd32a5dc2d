using VaultGrid.LocalGrid;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A <see cref="LyingGrid"/> of one cluster without keys, whose first nodes run on stand-ins for SNP machines.</summary>
internal sealed class TeeGrid : IAsyncDisposable
{
    private readonly List<StandInMachine> _machines = [];

    private TeeGrid() { }

    public LyingGrid Grid { get; private set; } = null!;

    public GridUser User { get; private set; } = null!;

    /// <summary>The silo's folder of collateral.</summary>
    public string Collateral { get; } = Directory.CreateTempSubdirectory("vg-collateral-").FullName;

    public static async Task<TeeGrid> StartAsync(int nodes, int machines)
    {
        var tee = new TeeGrid();
        var options = new LocalGridOptions
        {
            Nodes = nodes,
            EnclaveProgram = StandInMachine.EnclaveProgram,
            Settings = new Dictionary<string, string> { ["VaultGrid:Grains:CollateralDirectory"] = tee.Collateral },
        };
        tee.Grid = await LyingGrid.StartUnformedAsync(options, real =>
            tee._machines.AddRange(real.Nodes.Take(machines).Select(node => StandInMachine.Beside(node.Store)))
        );
        await tee.Grid.Real.FormClustersAsync(TestContext.Current.CancellationToken);
        tee.User = new GridUser(tee.Grid);
        return tee;
    }

    public StandInMachine Machine(int node) => _machines[node - 1];

    /// <summary>Repeats a command until it says something: an enclave remembers a refused node for some seconds.</summary>
    public Task SaysAsync(string shell, string words) =>
        Wait.WhileFaultyAsync(
            $"'{shell}' says '{words}'",
            async () =>
            {
                var run = await User.TryAsync(shell);
                return (run.Output + run.Error).Contains(words, StringComparison.Ordinal) ? null : $"\n{run.Output}\n{run.Error}";
            },
            pause: TimeSpan.FromSeconds(1)
        );

    public async ValueTask DisposeAsync()
    {
        User.Dispose();
        await Grid.DisposeAsync();
        _machines.ForEach(machine => machine.Dispose());
        Directory.Delete(Collateral, recursive: true);
    }
}
