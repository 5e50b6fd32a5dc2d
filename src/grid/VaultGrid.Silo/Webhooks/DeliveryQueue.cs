using System.Security.Cryptography;
using Orleans.Storage;
using VaultGrid.Client;
using VaultGrid.Grains;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// The deliveries that all silos work on. Each write names what it has read, so of two silos one loses. A silo takes a delivery by moving
/// its due time ahead: if the silo dies, the delivery becomes due again.
/// </summary>
internal sealed class DeliveryQueue(ISqlTables tables, IGrainStorageSerializer serializer, TimeProvider time)
{
    private readonly Grouped<SqlStatement[], Done> _endings = new(time, async endings =>
    {
        await tables.WriteAsync([.. endings.SelectMany(statements => statements)], CancellationToken.None);
        return new Done[endings.Count];
    });

    /// <summary>
    /// Moves a webhook's cursor, and adds the deliveries of the events that it passes. False where it has moved meanwhile.
    /// </summary>
    public Task<bool> AddAsync(Webhook webhook, string from, string to, IEnumerable<GridEvent> events, DateTimeOffset now) =>
        tables.TryWriteAsync(
            new("UPDATE webhook SET reached = @to WHERE id = @id AND reached = @from", ("@id", webhook.Id), ("@from", from), ("@to", to)),
            [
                .. events.Select(news => new SqlStatement(
                    """
                    INSERT INTO webhook_delivery (webhook, position, place, event, type, state, tries, due)
                    VALUES (@webhook, @position, @place, @event, @type, @pending, 0, @due)
                    """,
                    ("@webhook", webhook.Id),
                    ("@position", FeedCursor.From(news.Cursor).Value.Position),
                    ("@place", news.Cursor),
                    ("@event", news.Id),
                    ("@type", news.Type),
                    ("@pending", (int)DeliveryState.Pending),
                    ("@due", now.UtcTicks)
                )),
            ],
            CancellationToken.None
        );

    /// <summary>Takes the deliveries that are due first, and keeps other silos off them until about a moment.</summary>
    public async Task<List<Delivery>> TakeAsync(string webhook, DateTimeOffset now, int limit, DateTimeOffset until)
    {
        // The due time tells this silo's deliveries from another's.
        var due = until.AddTicks(RandomNumberGenerator.GetInt32((int)TimeSpan.TicksPerMillisecond));
        (string, object?)[] taken = [("@webhook", webhook), ("@pending", (int)DeliveryState.Pending), ("@due", due.UtcTicks)];
        var taking = new SqlStatement(
            """
            UPDATE webhook_delivery SET due = @due
            WHERE webhook = @webhook AND state = @pending AND due <= @now AND position IN (
                SELECT position FROM webhook_delivery
                WHERE webhook = @webhook AND state = @pending AND due <= @now ORDER BY due, position LIMIT @limit)
            """,
            [.. taken, ("@now", now.UtcTicks), ("@limit", limit)]
        );
        if (!await tables.TryWriteAsync(taking, [], CancellationToken.None))
            return [];
        return await tables.ListAsync(
            new(
                """
                SELECT position, place, event, type, tries FROM webhook_delivery
                WHERE webhook = @webhook AND state = @pending AND due = @due ORDER BY position
                """,
                taken
            ),
            row => new Delivery(webhook, row.GetInt64(0), row.GetString(1), row.GetString(2), row.GetString(3), row.GetInt32(4), due),
            CancellationToken.None
        );
    }

    /// <summary>Records a try. A delivery that was resent or taken by another silo meanwhile stays as that left it.</summary>
    public async Task FinishAsync(Delivery taken, WebhookTryReport tried)
    {
        var state = tried switch
        {
            { Problem: null } => DeliveryState.Arrived,
            { Next: null } => DeliveryState.Failed,
            _ => DeliveryState.Pending,
        };
        await _endings.AskAsync([Change(taken, state, tried.Number, tried.Next ?? tried.Started), Insert(taken.Webhook, tried)]);
    }

    /// <summary>Records a try that belongs to no delivery.</summary>
    public Task RecordAsync(Webhook webhook, WebhookTryReport tried) =>
        tables.WriteAsync([Insert(webhook.Id, tried)], CancellationToken.None);

    /// <summary>Removes the tries before a moment, and the deliveries that had ended by then.</summary>
    public Task RemoveAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            [
                new(
                    "DELETE FROM webhook_delivery WHERE webhook IN (SELECT id FROM webhook) AND state IN (@arrived, @failed) AND due < @before",
                    ("@arrived", (int)DeliveryState.Arrived),
                    ("@failed", (int)DeliveryState.Failed),
                    ("@before", before.UtcTicks)
                ),
                new("DELETE FROM webhook_try WHERE started < @before", ("@before", before.UtcTicks)),
            ],
            cancellationToken
        );

    private SqlStatement Insert(string webhook, WebhookTryReport tried) =>
        new(
            "INSERT INTO webhook_try (webhook, started, record) VALUES (@webhook, @started, @record)",
            ("@webhook", webhook),
            ("@started", tried.Started.UtcTicks),
            ("@record", serializer.Serialize(tried).ToArray())
        );

    private static SqlStatement Change(Delivery delivery, DeliveryState state, int tries, DateTimeOffset due) =>
        new(
            """
            UPDATE webhook_delivery SET state = @state, tries = @tries, due = @due
            WHERE webhook = @webhook AND position = @position AND state = @pending AND due = @read
            """,
            ("@state", (int)state),
            ("@tries", tries),
            ("@due", due.UtcTicks),
            ("@webhook", delivery.Webhook),
            ("@position", delivery.Position),
            ("@pending", (int)DeliveryState.Pending),
            ("@read", delivery.Due.UtcTicks)
        );
}
