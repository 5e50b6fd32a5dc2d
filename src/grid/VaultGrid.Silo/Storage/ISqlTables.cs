using System.Data.Common;

namespace VaultGrid.Silo.Storage;

/// <summary>
/// A store's tables, in PostgreSQL or in SQLite. A transaction is handed over whole, as a list of statements: PostgreSQL gets it as a
/// batch, and SQLite's writer commits it in a group with others.
/// </summary>
internal interface ISqlTables
{
    /// <summary>True where writes reach the disk in the order of their calls, together with those of grain state.</summary>
    bool OrdersWrites { get; }

    /// <summary>Passes each row to <paramref name="read"/>, until that returns false.</summary>
    Task ReadAsync(SqlStatement query, Func<DbDataReader, bool> read, CancellationToken cancellationToken);

    /// <summary>Runs the statements in one transaction, and completes when that is durable.</summary>
    Task WriteAsync(IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken);

    /// <summary>
    /// The same behind a guard. If that changes no row, nothing else runs and the result is false. The rows that it changes stay locked
    /// until the commit.
    /// </summary>
    Task<bool> TryWriteAsync(SqlStatement guard, IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken);
}

internal static class SqlTables
{
    // Lists of keys always have this length, so that each query is one prepared statement.
    private const int KeysAtOnce = 64;

    private static readonly string[] KeyNames = [.. Enumerable.Range(0, KeysAtOnce).Select(at => $"@k{at}")];
    private static readonly string Keys = $"({string.Join(", ", KeyNames)})";

    /// <summary>Reads all rows of a query.</summary>
    public static async Task<List<T>> ListAsync<T>(
        this ISqlTables tables,
        SqlStatement query,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    )
    {
        var rows = new List<T>();
        await tables.ReadAsync(query, Add, cancellationToken);
        return rows;

        bool Add(DbDataReader row)
        {
            rows.Add(read(row));
            return true;
        }
    }

    public static byte[] GetBlob(this DbDataReader row, int column) => row.GetFieldValue<byte[]>(column);

    /// <summary>The rows of a query that ends in IN. A short list is filled up with its first key.</summary>
    public static async Task<IReadOnlyList<T>> ByKeysAsync<T>(
        this ISqlTables tables,
        SqlStatement query,
        IEnumerable<string> keys,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    )
    {
        var (rows, sql) = (new List<T>(), $"{query.Sql} {Keys}");
        foreach (var some in keys.Distinct().Chunk(KeysAtOnce).ToList())
        {
            var values = KeyNames.Select((name, at) => (name, (object?)some[at < some.Length ? at : 0]));
            rows.AddRange(await tables.ListAsync(new SqlStatement(sql, [.. query.Parameters, .. values]), read, cancellationToken));
        }

        return rows;
    }
}
