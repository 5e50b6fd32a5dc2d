using Npgsql;
using VaultGrid.Grains.Trusts;
using VaultGrid.Silo.Catalogue;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Grains.Tests.Catalogue;

/// <summary>The catalogue in a real PostgreSQL.</summary>
public sealed class PostgresTrustCatalogueTests : TrustCatalogueTests, IAsyncDisposable
{
    private NpgsqlDataSource? _source;

    public ValueTask DisposeAsync() => _source?.DisposeAsync() ?? ValueTask.CompletedTask;

    internal override async Task<ITrustCatalogue> OpenAsync()
    {
        _source = await SharedPostgres.OpenDatabaseAsync();
        return new TrustCatalogue(new PostgresTables(_source), new GridStateSerializer(GrainAssemblies.All));
    }
}
