using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.Events;

/// <summary>
/// The feed's tables in SQLite. Its one writer commits in order, so the outbox is only a view that numbers each event at once.
/// </summary>
internal sealed class SqliteFeedTables(string file) : SqliteTables(file, Component, Steps)
{
    private const string Component = "feed";

    private static readonly string[] Steps =
    [
        """
            CREATE TABLE event_feed (
                position INTEGER PRIMARY KEY,
                mark INTEGER NOT NULL DEFAULT (random() & 0xfffffffffffff),
                stored INTEGER NOT NULL DEFAULT (unixepoch()),
                id TEXT NOT NULL,
                type TEXT NOT NULL,
                audience TEXT NOT NULL,
                version INTEGER NOT NULL,
                occurred INTEGER NOT NULL,
                record BLOB NOT NULL
            ) STRICT;
            INSERT INTO event_feed (position, id, type, audience, version, occurred, record) VALUES (0, '', '', '', 0, 0, x'');
            CREATE VIEW event_outbox AS SELECT id, type, audience, version, occurred, record FROM event_feed WHERE false;
            CREATE TRIGGER event_numbering INSTEAD OF INSERT ON event_outbox BEGIN
                INSERT INTO event_feed (id, type, audience, version, occurred, record)
                VALUES (new.id, new.type, new.audience, new.version, new.occurred, new.record);
            END;
            """,
    ];

    public static Task UpgradeAsync(SqliteDatabase database) => SqliteSchema.UpgradeAsync(database, Component, Steps);
}
