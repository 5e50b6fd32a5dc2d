using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.Events;

/// <summary>Tables whose commits write events, and which therefore need the feed's tables in their file.</summary>
internal abstract class SqliteTablesWithFeed(string file, string component, IReadOnlyList<string> steps)
    : SqliteTables(file, component, steps)
{
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await base.StartAsync(cancellationToken);
        await SqliteFeedTables.UpgradeAsync(Database);
    }
}
