using VaultGrid.Silo.Events;

namespace VaultGrid.Silo.Webhooks;

/// <summary>The webhooks' tables in SQLite.</summary>
internal sealed class SqliteWebhookTables(string file) : SqliteTablesWithFeed(file, "webhooks", Steps)
{
    private static readonly string[] Steps =
    [
        """
            CREATE TABLE webhook (
                name TEXT PRIMARY KEY,
                id TEXT NOT NULL UNIQUE,
                version INTEGER NOT NULL,
                reached TEXT NOT NULL,
                record BLOB NOT NULL
            ) STRICT;
            CREATE TABLE webhook_delivery (
                webhook TEXT NOT NULL,
                position INTEGER NOT NULL,
                place TEXT NOT NULL,
                event TEXT NOT NULL,
                type TEXT NOT NULL,
                state INTEGER NOT NULL,
                tries INTEGER NOT NULL,
                due INTEGER NOT NULL,
                PRIMARY KEY (webhook, position)
            ) STRICT, WITHOUT ROWID;
            CREATE INDEX webhook_delivery_due ON webhook_delivery (webhook, state, due, position);
            CREATE INDEX webhook_delivery_event ON webhook_delivery (webhook, event);
            CREATE TABLE webhook_try (
                position INTEGER PRIMARY KEY,
                webhook TEXT NOT NULL,
                started INTEGER NOT NULL,
                record BLOB NOT NULL
            ) STRICT;
            CREATE INDEX webhook_try_listing ON webhook_try (webhook, position);
            CREATE INDEX webhook_try_started ON webhook_try (started);
            """,
    ];
}
