using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// The deliveries that all silos work on. Each write names what it has read, so of two silos one loses. A silo takes a delivery by moving
/// its due time ahead: if the silo dies, the delivery becomes due again.
/// </summary>
internal sealed class DeliveryQueue(ISqlTables tables, IGrainStorageSerializer serializer)
{
    private static readonly SqlInsert NewDelivery = new(
        "webhook_delivery (webhook, position, place, event, type, state, tries, due)",
        "@webhook, @position, @place, @event, @type, @pending, 0, @due"
    );

    private readonly EndingRows _rows = new(serializer);

    /// <summary>
    /// Moves a webhook's cursor, and adds the deliveries of the events that it passes. False where the cursor or the webhook has changed
    /// meanwhile, or a failover has lost the events.
    /// </summary>
    public Task<bool> AddAsync(Webhook webhook, string from, string to, IEnumerable<Delivery> deliveries)
    {
        var (position, mark) = FeedCursor.From(to).Value;
        return tables.TryWriteAsync(
            new(
                """
                UPDATE webhook SET reached = @to WHERE id = @id AND version = @version AND reached = @from
                    AND EXISTS (SELECT 1 FROM event_feed WHERE position = @position AND mark = @mark)
                """,
                ("@id", webhook.Id),
                ("@version", webhook.Version),
                ("@from", from),
                ("@to", to),
                ("@position", position),
                ("@mark", mark)
            ),
            [.. deliveries.Select(Insert)],
            CancellationToken.None
        );
    }

    /// <summary>Takes the deliveries that are due first. Their new due time tells them from those of another silo.</summary>
    public async Task<List<Delivery>> TakeAsync(string webhook, DateTimeOffset now, int limit, DateTimeOffset due)
    {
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

        // Without the subquery, SQLite walks all of the webhook's deliveries.
        return await tables.ListAsync(
            new(
                """
                SELECT position, place, event, type, tries FROM webhook_delivery
                WHERE webhook = @webhook AND position IN (
                    SELECT position FROM webhook_delivery WHERE webhook = @webhook AND state = @pending AND due = @due)
                ORDER BY position
                """,
                taken
            ),
            row => new Delivery(webhook, row.GetInt64(0), row.GetString(1), row.GetString(2), row.GetString(3), row.GetInt32(4), due),
            CancellationToken.None
        );
    }

    /// <summary>Records tries. A delivery that was resent or taken by another silo meanwhile stays as that left it.</summary>
    public Task FinishAsync(List<DeliveryEnding> endings) =>
        tables.WriteAsync(
            [.. tables is PostgresTables ? _rows.Together(endings) : endings.SelectMany(_rows.OneByOne)],
            CancellationToken.None
        );

    /// <summary>Records a try that belongs to no delivery.</summary>
    public Task RecordAsync(Webhook webhook, WebhookTryReport tried) =>
        tables.WriteAsync([_rows.Insert(webhook.Id, tried)], CancellationToken.None);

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

    private static SqlStatement Insert(Delivery delivery) =>
        NewDelivery.Row(
            ("@webhook", delivery.Webhook),
            ("@position", delivery.Position),
            ("@place", delivery.Cursor),
            ("@event", delivery.Event),
            ("@type", delivery.Type),
            ("@pending", (int)DeliveryState.Pending),
            ("@due", delivery.Due.UtcTicks)
        );
}
