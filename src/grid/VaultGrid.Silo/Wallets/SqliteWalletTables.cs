using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.Wallets;

/// <summary>The wallet's tables in SQLite.</summary>
internal sealed class SqliteWalletTables(string file) : SqliteTables(file, "wallet", Steps), IWalletTables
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
    ];

    public Task<List<byte[]>> ReadAsync(WalletStatement query, CancellationToken cancellationToken) =>
        Task.FromResult(
            Database.Read(session =>
            {
                using var reader = session.Command(query.Sql, query.Parameters).ExecuteReader();
                var rows = new List<byte[]>();
                while (reader.Read())
                    rows.Add(reader.GetFieldValue<byte[]>(0));
                return rows;
            })
        );

    public Task<bool> WriteAsync(WalletStatement first, IReadOnlyList<WalletStatement> others) =>
        Database.WriteAsync(session =>
        {
            if (session.Command(first.Sql, first.Parameters).ExecuteNonQuery() == 0)
                return false;
            foreach (var statement in others)
                session.Command(statement.Sql, statement.Parameters).ExecuteNonQuery();
            return true;
        });
}
