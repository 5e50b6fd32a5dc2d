using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

[assembly: AssemblyFixture(typeof(LiveGrid))]

namespace VaultGrid.Cli.Tests.Scripts;

/// <summary>
/// One grid of real processes for all scripts that need one: two clusters of three nodes, the key <c>treasury</c> in each.
/// </summary>
public sealed class LiveGrid : IAsyncDisposable
{
    private readonly Lazy<Task<LocalVaultGrid>> _grid = new(() => Task.Run(BringUpAsync));

    /// <summary>The first test that asks waits for its start, so that other tests start no process.</summary>
    public LocalVaultGrid Grid => _grid.Value.GetAwaiter().GetResult();

    public async ValueTask DisposeAsync()
    {
        if (_grid is { IsValueCreated: true, Value.IsCompletedSuccessfully: true })
            await Grid.DisposeAsync();
    }

    private static Task<LocalVaultGrid> BringUpAsync() =>
        LocalVaultGrid.BringUpAsync(
            new LocalGridOptions
            {
                Inside = new SiloInside(),
                Clusters = 2,
                Settings = new Dictionary<string, string> { ["VaultGrid:Grains:Sessions:Presign"] = "2" },
            },
            KeyId.Parse("treasury"),
            TimeProvider.System,
            CancellationToken.None
        );
}
