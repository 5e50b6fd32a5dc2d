using VaultGrid.Cli.Tests.Lying;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>A cluster of three nodes and one of a single node, which the doctor's tests damage and mend in turn.</summary>
public sealed class DoctorGrid : IAsyncLifetime
{
    internal LyingGrid Grid { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Grid = await LyingGrid.StartAsync(new LocalGridOptions { SmallClusters = 1 });

    public ValueTask DisposeAsync() => Grid?.DisposeAsync() ?? default;
}

[CollectionDefinition]
public sealed class SharedDoctorGrid : ICollectionFixture<DoctorGrid>;

[Collection<SharedDoctorGrid>]
public abstract class DoctorTest(DoctorGrid grid) : IDisposable
{
    private protected static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private protected LyingGrid Grid => grid.Grid;

    private protected GridUser User { get; } = new(grid.Grid);

    public void Dispose()
    {
        GC.SuppressFinalize(this);
        User.Dispose();
        Grid.BeHonest();
    }
}
