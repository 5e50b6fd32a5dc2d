using VaultGrid.Grains.Trusts;
using VaultGrid.Silo.Catalogue;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Grains.Tests.Catalogue;

/// <summary>The catalogue in a SQLite file.</summary>
public sealed class SqliteTrustCatalogueTests : TrustCatalogueTests, IAsyncDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vgc-");
    private SqliteCatalogueTables? _tables;

    public async ValueTask DisposeAsync()
    {
        if (_tables is not null)
            await _tables.DisposeAsync();
        _directory.Delete(recursive: true);
    }

    internal override async Task<ITrustCatalogue> OpenAsync()
    {
        _tables = new SqliteCatalogueTables(Path.Combine(_directory.FullName, "catalogue.db"));
        await _tables.StartAsync(TestContext.Current.CancellationToken);
        return new TrustCatalogue(_tables, new GridStateSerializer(GrainAssemblies.All));
    }
}
