using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.History;

/// <summary>
/// The history's tables, with the two operations that every request runs: each database has its own fastest way to do them.
/// </summary>
internal interface IHistoryTables : ISqlTables
{
    ValueTask<FoundRow?> FindRowAsync(Guid request, CancellationToken cancellationToken);

    /// <summary>
    /// Writes rows of different requests in one commit, each unless its request has moved past the version before it, with their events,
    /// and counts their signatures.
    /// </summary>
    /// <returns>The requests whose rows were written.</returns>
    Task<HashSet<Guid>> WriteRowsAsync(List<HistoryRow> rows);
}
