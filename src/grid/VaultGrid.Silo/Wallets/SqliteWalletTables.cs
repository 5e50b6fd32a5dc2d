using VaultGrid.Silo.Events;

namespace VaultGrid.Silo.Wallets;

/// <summary>The wallet's tables in SQLite.</summary>
internal sealed class SqliteWalletTables(string file) : SqliteTablesWithFeed(file, "wallet", Steps)
{
    private static readonly string[] Steps =
    [
        """
            CREATE TABLE wallet_account (
                name TEXT PRIMARY KEY,
                place TEXT NOT NULL UNIQUE,
                version INTEGER NOT NULL,
                record BLOB NOT NULL
            ) STRICT;
            CREATE TABLE wallet_payment (
                account TEXT NOT NULL,
                id TEXT NOT NULL,
                number INTEGER NOT NULL,
                under_way INTEGER NOT NULL,
                record BLOB NOT NULL,
                PRIMARY KEY (account, id),
                UNIQUE (account, number)
            ) STRICT;
            CREATE INDEX wallet_payment_under_way ON wallet_payment (account) WHERE under_way;
            CREATE TABLE wallet_request (
                request TEXT PRIMARY KEY,
                account TEXT NOT NULL,
                number INTEGER NOT NULL
            ) STRICT, WITHOUT ROWID;
            """,
        """
            ALTER TABLE wallet_account ADD COLUMN watched INTEGER NOT NULL DEFAULT 0;
            CREATE INDEX wallet_account_watched ON wallet_account (name) WHERE watched;
            CREATE TABLE wallet_transaction (
                chain TEXT NOT NULL,
                hash TEXT NOT NULL,
                account TEXT NOT NULL,
                PRIMARY KEY (chain, hash)
            ) STRICT, WITHOUT ROWID;
            """,
        "CREATE UNIQUE INDEX wallet_payment_any_case ON wallet_payment (account, lower(id));",
        """
            ALTER TABLE wallet_payment ADD COLUMN state INTEGER;
            UPDATE wallet_payment SET state = json_extract(CAST(record AS TEXT), '$.state."4"');
            CREATE INDEX wallet_payment_by_state ON wallet_payment (account, state, number);
            """,
    ];
}
