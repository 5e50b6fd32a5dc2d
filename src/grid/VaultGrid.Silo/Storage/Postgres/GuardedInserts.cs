namespace VaultGrid.Silo.Storage.Postgres;

/// <summary>
/// A guard and the rows behind it as one statement. That takes one round trip instead of three, and opens each table once for all its rows.
/// </summary>
internal static class GuardedInserts
{
    /// <summary>A query with a row for each that the guard has changed; null unless all statements are plain inserts.</summary>
    public static SqlStatement? Join(SqlStatement guard, IReadOnlyList<SqlStatement> statements)
    {
        if (statements.Any(statement => statement.Insert is null))
            return null;

        List<SqlStatement> parts =
        [
            guard with
            {
                Sql = $"guard AS ({guard.Sql} RETURNING 1)",
            },
            .. statements
                .GroupBy(row => row.Insert!)
                .OrderBy(rows => rows.Key.Into, StringComparer.Ordinal)
                .Select((rows, at) => Part($"rows{at}", rows.Key, [.. rows])),
        ];
        return new(
            $"WITH {string.Join(", ", parts.Select(part => part.Sql))} SELECT 1 FROM guard",
            [.. parts.SelectMany(part => part.Parameters)]
        );
    }

    // The rows go in in the arrays' order, which events rely on.
    private static SqlStatement Part(string name, SqlInsert insert, List<SqlStatement> rows)
    {
        var columns = Array.ConvertAll(rows[0].Parameters, parameter => parameter.Name[1..]);
        var arrays = Array.ConvertAll(columns, column => $"@{name}_{column}");
        return new(
            $"""
            {name} AS (
                INSERT INTO {insert.Into} SELECT {insert.Values.Replace("@", "given.", StringComparison.Ordinal)}
                FROM unnest({string.Join(", ", arrays)}) given ({string.Join(", ", columns)})
                WHERE EXISTS (SELECT FROM guard) {insert.OnConflict})
            """,
            [.. arrays.Select((array, at) => (array, (object?)Column(rows, at)))]
        );
    }

    private static Array Column(List<SqlStatement> rows, int column)
    {
        var values = Array.CreateInstance(rows[0].Parameters[column].Value!.GetType(), rows.Count);
        for (var row = 0; row < rows.Count; row++)
            values.SetValue(rows[row].Parameters[column].Value, row);
        return values;
    }
}
