namespace VaultGrid.Silo.Storage.Sqlite;

/// <summary>Stands before a file's writer. The simulator delays and fails commits here; a silo in service has none.</summary>
internal interface ICommitGate
{
    /// <summary>Hands a change to the file, in the order of the calls.</summary>
    Task<TResult> PassAsync<TResult>(SqliteFile file, Func<SqliteSession, TResult> change);
}
