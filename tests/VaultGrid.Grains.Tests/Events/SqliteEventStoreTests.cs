using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Grains.Tests.Events;

public sealed class SqliteEventStoreTests : EventStoreTests
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vge-");

    private protected override async Task<ISqlTables> OpenAsync()
    {
        var tables = new SqliteFeedTables(Path.Combine(_directory.FullName, "grains.db"));
        await tables.StartAsync(Cancellation);
        return tables;
    }

    private protected override async Task CloseAsync()
    {
        await ((SqliteFeedTables)Tables).DisposeAsync();
        _directory.Delete(recursive: true);
    }
}
