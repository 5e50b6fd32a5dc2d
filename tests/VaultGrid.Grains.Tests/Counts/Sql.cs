using Npgsql;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Grains.Tests.Counts;

internal static class Sql
{
    /// <summary>Runs one statement, and answers its first column.</summary>
    public static async Task<List<T>> ListAsync<T>(string database, string statement)
    {
        await using var source = NpgsqlDataSource.Create(database);
        return await new PostgresTables(source).ListAsync(
            new SqlStatement(statement),
            row => row.GetFieldValue<T>(0),
            VaultSite.Cancellation
        );
    }

    public static Task RunAsync(string database, string statement) => ListAsync<object>(database, statement);
}
