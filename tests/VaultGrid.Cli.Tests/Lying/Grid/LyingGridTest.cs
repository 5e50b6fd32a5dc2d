using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>Tests that take turns with one <see cref="LyingGrid"/>. Each begins with an honest grid and an empty directory.</summary>
[Collection<SharedLyingGrid>]
public abstract class LyingGridTest : IAsyncDisposable
{
    private readonly LyingGrid _grid;

    protected LyingGridTest(LyingGrid grid)
    {
        _grid = grid;
        User = new GridUser(grid);
        Relay.Forget();
        Silo.Forget();
    }

    private protected static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private protected LocalVaultGrid Real => _grid.Real;

    private protected LyingRelay Relay => _grid.Relay;

    private protected LyingSilo Silo => _grid.Silo;

    private protected GridUser User { get; }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        User.Dispose();
        BeHonest();
        return ValueTask.CompletedTask;
    }

    private protected static NodeId Node(uint cluster, uint index) => new(new ClusterId(cluster), index);

    /// <inheritdoc cref="LyingGrid.BeHonest"/>
    private protected void BeHonest() => _grid.BeHonest();
}

[CollectionDefinition]
public sealed class SharedLyingGrid : ICollectionFixture<LyingGrid>;
