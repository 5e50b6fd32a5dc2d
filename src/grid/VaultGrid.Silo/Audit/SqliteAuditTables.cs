using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.Audit;

/// <summary>The merged audit logs' tables, in a SQLite file of their own: their commits don't hold up the grains'.</summary>
internal sealed class SqliteAuditTables(string file) : SqliteTables(file, "audit_log", Steps)
{
    private static readonly string[] Steps =
    [
        """
            CREATE TABLE audit_log (
                cluster INTEGER PRIMARY KEY,
                size INTEGER NOT NULL,
                edge BLOB NOT NULL
            ) STRICT;
            CREATE TABLE audit_chain (
                cluster INTEGER NOT NULL,
                chain BLOB NOT NULL,
                node INTEGER NOT NULL,
                certificate BLOB NOT NULL,
                number INTEGER NOT NULL,
                hash BLOB NOT NULL,
                finding TEXT,
                PRIMARY KEY (cluster, chain)
            ) STRICT, WITHOUT ROWID;
            CREATE TABLE audit_batch (
                cluster INTEGER NOT NULL,
                position INTEGER NOT NULL,
                chain BLOB NOT NULL,
                number INTEGER NOT NULL,
                batch BLOB NOT NULL,
                PRIMARY KEY (cluster, position)
            ) STRICT, WITHOUT ROWID;
            CREATE TABLE audit_tree (
                cluster INTEGER NOT NULL,
                level INTEGER NOT NULL,
                place INTEGER NOT NULL,
                hash BLOB NOT NULL,
                PRIMARY KEY (cluster, level, place)
            ) STRICT, WITHOUT ROWID;
            """,
    ];
}
