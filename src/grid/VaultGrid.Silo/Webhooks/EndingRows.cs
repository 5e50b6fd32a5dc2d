using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Webhooks;

/// <summary>The statements that end deliveries, and record their tries.</summary>
internal sealed class EndingRows(IGrainStorageSerializer serializer)
{
    /// <summary>For SQLite, where a statement is only a call.</summary>
    public IEnumerable<SqlStatement> OneByOne(DeliveryEnding ending)
    {
        yield return new(
            """
            UPDATE webhook_delivery SET state = @state, tries = @tries, due = @due
            WHERE webhook = @webhook AND position = @position AND state = @pending AND due = @read
            """,
            ("@state", (int)ending.State),
            ("@tries", ending.Tries),
            ("@due", ending.Due.UtcTicks),
            ("@webhook", ending.Taken.Webhook),
            ("@position", ending.Taken.Position),
            ("@pending", (int)DeliveryState.Pending),
            ("@read", ending.Taken.Due.UtcTicks)
        );
        if (ending.Tried is { } tried)
            yield return Insert(ending.Taken.Webhook, tried);
    }

    /// <summary>The same for PostgreSQL, as arrays.</summary>
    public IEnumerable<SqlStatement> Together(List<DeliveryEnding> endings)
    {
        yield return new(
            """
            UPDATE webhook_delivery delivery SET state = ended.state, tries = ended.tries, due = ended.due
            FROM unnest(@states, @tries, @dues, @webhooks, @positions, @reads) ended (state, tries, due, webhook, position, read)
            WHERE delivery.webhook = ended.webhook AND delivery.position = ended.position
                AND delivery.state = @pending AND delivery.due = ended.read
            """,
            ("@states", endings.ConvertAll(ending => (int)ending.State)),
            ("@tries", endings.ConvertAll(ending => ending.Tries)),
            ("@dues", endings.ConvertAll(ending => ending.Due.UtcTicks)),
            ("@webhooks", endings.ConvertAll(ending => ending.Taken.Webhook)),
            ("@positions", endings.ConvertAll(ending => ending.Taken.Position)),
            ("@reads", endings.ConvertAll(ending => ending.Taken.Due.UtcTicks)),
            ("@pending", (int)DeliveryState.Pending)
        );
        var tried = endings.FindAll(ending => ending.Tried is not null);
        yield return new(
            "INSERT INTO webhook_try (webhook, started, record) SELECT * FROM unnest(@webhooks, @starts, @records)",
            ("@webhooks", tried.ConvertAll(ending => ending.Taken.Webhook)),
            ("@starts", tried.ConvertAll(ending => ending.Tried!.Started.UtcTicks)),
            ("@records", tried.Select(ending => serializer.Serialize(ending.Tried!).ToArray()).ToArray())
        );
    }

    public SqlStatement Insert(string webhook, WebhookTryReport tried) =>
        new(
            "INSERT INTO webhook_try (webhook, started, record) VALUES (@webhook, @started, @record)",
            ("@webhook", webhook),
            ("@started", tried.Started.UtcTicks),
            ("@record", serializer.Serialize(tried).ToArray())
        );
}
