using Microsoft.Data.Sqlite;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Simulation;

/// <summary>Gives a database a longer past. A copy of a row keeps its account, key and state, so queries by those meet it.</summary>
internal static class StoredRows
{
    public const int Factor = 10;

    // The columns in which a table's copies differ: numbers become older, and names get a suffix. Records stay as they are, so no
    // copy may come behind its original in a listing that the silo pages through: that would never end.
    private static readonly Dictionary<string, string[]> Differing = new()
    {
        ["audit_batch"] = ["position"],
        ["audit_tree"] = ["place"],
        ["domain_catalogue"] = ["position", "domain"],
        ["domain_count"] = ["trust_number"],
        ["event_feed"] = ["position", "id"],
        ["grain_state"] = ["row", "grain"],
        ["hsm_key"] = ["chain"],
        ["key_usage"] = ["cluster"],
        ["request_cluster"] = ["position"],
        ["request_customer"] = ["position"],
        ["request_history"] = ["position", "request_id"],
        ["screening_case"] = ["sheet"],
        ["trust_catalogue"] = ["position", "trust"],
        ["trust_operator"] = ["position"],
        ["trust_operator_key"] = ["identity"],
        ["wallet_account"] = ["name", "place"],
        ["wallet_address"] = ["address", "reference"],
        ["wallet_batch"] = ["id"],
        ["wallet_block"] = ["number"],
        ["wallet_coin_source"] = ["hash"],
        ["wallet_freeze"] = ["deposit"],
        ["wallet_held"] = ["place"],
        ["wallet_movement"] = ["id", "sweep"],
        ["wallet_note"] = ["number"],
        ["wallet_payment"] = ["id", "number"],
        ["wallet_reconciliation"] = ["number"],
        ["wallet_request"] = ["request", "number"],
        ["wallet_stranger"] = ["place"],
        ["wallet_sweep"] = ["number"],
        ["wallet_transaction"] = ["hash"],
        ["webhook_delivery"] = ["position", "event"],
        ["webhook_try"] = ["position"],
    };

    // These have a row for each cluster, node, chain, webhook or periodic task. Use adds none.
    private static readonly string[] OfTheSetup =
    [
        "audit_chain",
        "audit_log",
        "reminder",
        "schema_version",
        "wallet_journal",
        "wallet_watch",
        "webhook",
    ];

    /// <summary>Puts a row that belongs to nobody into each empty table, so that a scan of it will show.</summary>
    public static void FillEmpty(SimulatedDatabase database) =>
        ChangeEach(database, (table, columns) =>
            $"INSERT INTO {table} SELECT {string.Join(", ", columns.Select(Blank))} WHERE NOT EXISTS (SELECT 1 FROM {table})"
        );

    /// <summary>Of accounts, it copies only those of deposit addresses. The others have ledgers, and are opened for real.</summary>
    public static void Multiply(SimulatedDatabase database) => ChangeEach(database, (table, columns) => $"""
                WITH RECURSIVE copies (copy) AS (SELECT 1 UNION ALL SELECT copy + 1 FROM copies LIMIT {Factor - 1})
                INSERT INTO {table}
                SELECT {string.Join(", ", columns.Select(column => Differing[table].Contains(column.Name) ? Copied(column) : column.Name))}
                FROM {table}, copies WHERE {(table == "wallet_account" ? "hidden" : "true")}
                """);

    private static string Blank(Column column) => $"CAST(0 AS {column.Type})";

    private static string Copied(Column column) =>
        column switch
        {
            { Type: "INTEGER" } => $"{column.Name} - copy * 1000000",
            { Name: "request_id" } => "printf('%08d', copy) || substr(request_id, 9)",
            { Name: "reference" } => "copy || reference",
            { Name: "address" } => "printf('0x%08d', copy) || lower(substr(address, 11))",
            _ => $"CAST({column.Name} || '-' || copy AS {column.Type})",
        };

    private static void ChangeEach(SimulatedDatabase database, Func<string, List<Column>, string> change)
    {
        foreach (var file in new DirectoryInfo(database.Folder).EnumerateFiles("*.db"))
        {
            using var session = new SqliteSession(SimulatedDatabase.Open(database.Folder, file.Name));
            var tables = List(session, "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'", row =>
                row.GetString(0)
            );
            foreach (var table in tables.Except(OfTheSetup))
            {
                if (!Differing.ContainsKey(table))
                    throw new SetbackException($"the table {table} is not multiplied: add it to {nameof(StoredRows)}");
                var columns = List(session, $"PRAGMA table_info({table})", row => new Column(row.GetString(1), row.GetString(2)));
                session.Change(change(table, columns));
            }
        }
    }

    private static List<T> List<T>(SqliteSession session, string query, Func<SqliteDataReader, T> read)
    {
        using var rows = session.Command(query).ExecuteReader();
        List<T> all = [];
        while (rows.Read())
            all.Add(read(rows));
        return all;
    }

    private sealed record Column(string Name, string Type);
}
