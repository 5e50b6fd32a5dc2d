using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.Catalogue;

/// <summary>The catalogue's tables in SQLite.</summary>
internal sealed class SqliteCatalogueTables(string file) : SqliteTables(file, "trust_catalogue", Steps)
{
    private static readonly string[] Steps =
    [
        """
            CREATE TABLE trust_catalogue (
                position INTEGER PRIMARY KEY AUTOINCREMENT,
                trust BLOB NOT NULL UNIQUE,
                chain BLOB NOT NULL,
                state INTEGER NOT NULL,
                changed INTEGER NOT NULL,
                report BLOB NOT NULL
            ) STRICT;
            CREATE INDEX trust_by_chain ON trust_catalogue (chain, position);
            CREATE INDEX trust_by_state ON trust_catalogue (state, position);
            CREATE INDEX trust_by_chain_and_state ON trust_catalogue (chain, state, position);
            CREATE TABLE trust_operator (operator TEXT NOT NULL, position INTEGER NOT NULL, PRIMARY KEY (operator, position)) STRICT, WITHOUT ROWID;
            CREATE TABLE trust_operator_key (identity TEXT NOT NULL, key BLOB NOT NULL, not_after INTEGER NOT NULL, report BLOB NOT NULL, PRIMARY KEY (identity, key)) STRICT, WITHOUT ROWID;
            CREATE TABLE hsm_key (
                cluster INTEGER NOT NULL,
                node INTEGER NOT NULL,
                chain BLOB NOT NULL,
                report BLOB NOT NULL,
                PRIMARY KEY (cluster, node, chain)
            ) STRICT, WITHOUT ROWID;
            CREATE INDEX hsm_key_by_chain ON hsm_key (chain, cluster, node);
            CREATE TABLE domain_catalogue (
                position INTEGER PRIMARY KEY AUTOINCREMENT,
                domain BLOB NOT NULL UNIQUE,
                chain BLOB NOT NULL,
                trust_number INTEGER NOT NULL,
                owner TEXT NOT NULL,
                revision INTEGER NOT NULL,
                retired INTEGER NOT NULL,
                report BLOB NOT NULL
            ) STRICT;
            CREATE INDEX domain_by_chain ON domain_catalogue (chain, position);
            CREATE INDEX domain_by_owner ON domain_catalogue (owner, position);
            CREATE INDEX domain_by_trust ON domain_catalogue (chain, trust_number, position) WHERE retired = 0;
            CREATE TABLE domain_count (chain BLOB NOT NULL, trust_number INTEGER NOT NULL, domains INTEGER NOT NULL, PRIMARY KEY (chain, trust_number)) STRICT, WITHOUT ROWID;
            """,
    ];
}
