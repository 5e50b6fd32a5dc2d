using System.Data.Common;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.Webhooks;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Webhooks;

/// <summary>Webhooks as rows, and what their owners read and change of their deliveries.</summary>
internal sealed class WebhookStore(ISqlTables tables, IGrainStorageSerializer serializer, WebhookSeal seal) : IWebhookStore
{
    public Task<bool> AddAsync(Webhook webhook, string after) =>
        tables.TryWriteAsync(
            new(
                "INSERT INTO webhook (name, id, version, reached, record) VALUES (@name, @id, 0, @reached, @record) ON CONFLICT DO NOTHING",
                ("@name", webhook.Name),
                ("@id", webhook.Id),
                ("@reached", after),
                ("@record", serializer.Serialize(seal.Close(webhook)).ToArray())
            )
            {
                IsNews = true,
            },
            [],
            CancellationToken.None
        );

    public Task<bool> SaveAsync(Webhook webhook, params IReadOnlyList<NewEvent> events) =>
        tables.TryWriteAsync(
            new(
                "UPDATE webhook SET version = @version, record = @record WHERE id = @id AND version = @version - 1",
                ("@id", webhook.Id),
                ("@version", webhook.Version),
                ("@record", serializer.Serialize(seal.Close(webhook)).ToArray())
            )
            {
                IsNews = true,
            },
            [.. events.Select(news => EventRows.Insert(news, serializer))],
            CancellationToken.None
        );

    public Task RemoveAsync(Webhook webhook) =>
        tables.WriteAsync(
            [
                new("DELETE FROM webhook WHERE id = @id", ("@id", webhook.Id)),
                new("DELETE FROM webhook_delivery WHERE webhook = @id", ("@id", webhook.Id)),
                new("DELETE FROM webhook_try WHERE webhook = @id", ("@id", webhook.Id)),
            ],
            CancellationToken.None
        );

    public async Task<IReadOnlyList<Webhook>> ListAsync(CancellationToken cancellationToken) =>
        await tables.ListAsync(new("SELECT record FROM webhook ORDER BY name"), RecordOf<Webhook>, cancellationToken);

    public async Task<Webhook?> FindAsync(string name, CancellationToken cancellationToken)
    {
        var query = new SqlStatement("SELECT record FROM webhook WHERE name = @name", ("@name", name));
        return (await tables.ListAsync(query, RecordOf<Webhook>, cancellationToken)).SingleOrDefault();
    }

    public Task<List<WebhookWork>> ListWorkAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        tables.ListAsync(
            new(
                $"""
                SELECT record, reached, (SELECT min(due) FROM webhook_delivery delivery WHERE delivery.webhook = endpoint.id AND state = @pending),
                    {FeedHead.SettledEnd(tables)}
                FROM webhook endpoint
                """,
                ("@pending", (int)DeliveryState.Pending)
            ),
            row => new WebhookWork(
                RecordOf<Webhook>(row),
                row.GetString(1),
                IsDue: !row.IsDBNull(2) && row.GetInt64(2) <= now.UtcTicks,
                HasNews: row.IsDBNull(3) || row.GetInt64(3) != FeedCursor.From(row.GetString(1)).Value.Position
            ),
            cancellationToken
        );

    // Adding zero keeps the planner from walking a webhook's ended deliveries in order of position.
    public async Task<IReadOnlyList<(string Name, DateTimeOffset Oldest)>> ListBacklogsAsync(CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            """
            SELECT name, reached, (SELECT min(position + 0) FROM webhook_delivery WHERE webhook = endpoint.id AND state = @pending),
                (SELECT max(position) FROM event_feed)
            FROM webhook endpoint
            """,
            ("@pending", (int)DeliveryState.Pending)
        );
        var backlogs = new List<(string, DateTimeOffset)>();
        foreach (var (name, next, newest) in await tables.ListAsync(query, PlaceOf, cancellationToken))
        {
            if (next > newest)
                continue;
            var first = new SqlStatement(
                "SELECT occurred FROM event_feed WHERE position >= @next ORDER BY position LIMIT 1",
                ("@next", next)
            );
            var times = await tables.ListAsync(first, row => new DateTimeOffset(row.GetInt64(0), TimeSpan.Zero), cancellationToken);
            backlogs.AddRange(times.Select(oldest => (name, oldest)));
        }

        return backlogs;

        static (string Name, long Next, long Newest) PlaceOf(DbDataReader row) =>
            (row.GetString(0), row.IsDBNull(2) ? FeedCursor.From(row.GetString(1)).Value.Position + 1 : row.GetInt64(2), row.GetInt64(3));
    }

    public async Task<(long Pending, long Failed)> CountAsync(Webhook webhook, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            """
            SELECT (SELECT count(*) FROM webhook_delivery WHERE webhook = @id AND state = @pending),
                (SELECT count(*) FROM webhook_delivery WHERE webhook = @id AND state = @failed)
            """,
            ("@id", webhook.Id),
            ("@pending", (int)DeliveryState.Pending),
            ("@failed", (int)DeliveryState.Failed)
        );
        return (await tables.ListAsync(query, row => (row.GetInt64(0), row.GetInt64(1)), cancellationToken))[0];
    }

    public async Task<IReadOnlyList<(long Position, WebhookTryReport Try)>> ListTriesAsync(
        Webhook webhook,
        long below,
        int limit,
        CancellationToken cancellationToken
    ) =>
        await tables.ListAsync(
            new(
                "SELECT record, position FROM webhook_try WHERE webhook = @id AND position < @below ORDER BY position DESC LIMIT @limit",
                ("@id", webhook.Id),
                ("@below", below),
                ("@limit", limit)
            ),
            row => (row.GetInt64(1), RecordOf<WebhookTryReport>(row)),
            cancellationToken
        );

    public Task<bool> ResendAsync(Webhook webhook, string? eventId, DateTimeOffset now) =>
        tables.TryWriteAsync(
            new(
                $"""
                UPDATE webhook_delivery SET state = @pending, tries = 0, due = @now
                WHERE webhook = @id AND {(eventId is null ? "(state = @which OR (state = @pending AND tries > 0))" : "event = @which")}
                """,
                ("@pending", (int)DeliveryState.Pending),
                ("@now", now.UtcTicks),
                ("@id", webhook.Id),
                ("@which", eventId ?? (object)(int)DeliveryState.Failed)
            )
            {
                IsNews = true,
            },
            [],
            CancellationToken.None
        );

    private T RecordOf<T>(DbDataReader row) =>
        serializer.Deserialize<T>(new BinaryData(row.GetBlob(0))) ?? throw new InvalidOperationException("A row of the webhooks is empty.");
}
