using System.Buffers;
using System.Data.Common;
using System.Text;
using System.Text.Json;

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
    // Short lists of keys always have this length, so that each query is one prepared statement.
    private const int ShortLength = 64;

    private static readonly string[] KeyNames = [.. Enumerable.Range(0, ShortLength).Select(at => $"@k{at}")];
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

    /// <summary>The rows of a query that ends in IN. It is one statement, however many keys there are.</summary>
    public static async Task<IReadOnlyList<T>> ByKeysAsync<T>(
        this ISqlTables tables,
        SqlStatement query,
        IEnumerable<string> keys,
        Func<DbDataReader, T> read,
        CancellationToken cancellationToken
    )
    {
        List<string> each = [.. keys.Distinct()];
        if (each.Count == 0)
            return [];
        var list = each.Count <= ShortLength ? ShortList(each) : LongList(each);
        return await tables.ListAsync(new($"{query.Sql} {list.Sql}", [.. query.Parameters, .. list.Parameters]), read, cancellationToken);
    }

    // Filled up with its first key.
    private static SqlStatement ShortList(List<string> keys) =>
        new(Keys, [.. KeyNames.Select((name, at) => (name, (object?)keys[at < keys.Count ? at : 0]))]);

    // The names of a JSON object are the only list that both databases take as one parameter.
    private static SqlStatement LongList(List<string> keys)
    {
        var text = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(text))
        {
            json.WriteStartObject();
            foreach (var key in keys)
                json.WriteNumber(key, 0);
            json.WriteEndObject();
        }

        return new("(SELECT key FROM json_each(json(@keys)))", ("@keys", Encoding.UTF8.GetString(text.WrittenSpan)));
    }
}
