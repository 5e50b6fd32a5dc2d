using System.Collections.Immutable;
using System.Security.Cryptography;
using VaultGrid.Client;
using VaultGrid.Client.Grains;
using VaultGrid.Grains;
using VaultGrid.Grains.Webhooks;
using VaultGrid.Silo.Events;

namespace VaultGrid.Silo.Webhooks;

/// <summary>The two steps of a webhook: from the feed into the queue, and from there to the receiver. Both read as its owner.</summary>
internal sealed partial class WebhookDesk(
    IGrainFactory grains,
    WebhookStore store,
    DeliveryQueue queue,
    WebhookSender sender,
    WebhookOptions options,
    TimeProvider time,
    ILogger<WebhookDesk> logger
)
{
    // Fewer events are cheaper to read by their cursors.
    private const int SmallestPage = 9;

    // For waiting for a turn, reading the event and recording the try, beside the time that the receiver has.
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(5);

    private readonly RightsGate _gate = new(grains, time);
    private readonly RetrySchedule _schedule = new(options);

    /// <summary>Adds deliveries for the next page of events, and in the same commit takes as many as there is room for.</summary>
    public async Task<(List<Delivery> Taken, bool HasMore)> CollectAsync(WebhookWork work, int room, CancellationToken cancellationToken)
    {
        var webhook = work.Webhook;
        var query = QueryOf(webhook, work.Reached, PageQuery.LimitMax);
        var answer = await FeedOf(webhook).ListAsync(query, cancellationToken);
        if (answer.Refusal?.Code is RefusalCode.CursorExpired or RefusalCode.CursorUnknown)
            await SkipGapAsync(work, query, cancellationToken);
        else if (answer.Refusal?.Code.IsRetriable() is not true && answer.Refusal?.Detail != webhook.Paused)
            await store.SaveAsync(webhook with { Paused = answer.Refusal?.Detail, Version = webhook.Version + 1 });

        if (!answer.Is(out var page, out _) || page.Next == work.Reached)
            return ([], false);

        var taken = DeliveriesOf(webhook, page.Items.Take(room), EndOfLease());
        var left = DeliveriesOf(webhook, page.Items.Skip(room), time.GetUtcNow());
        return await queue.AddAsync(webhook, work.Reached, page.Next, [.. taken, .. left])
            ? (taken, page.More || left.Count > 0)
            : ([], false);
    }

    /// <summary>Takes due deliveries for the time of one try.</summary>
    public async Task<List<Delivery>> TakeAsync(Webhook webhook, int limit, CancellationToken cancellationToken)
    {
        var taken = await queue.TakeAsync(webhook.Id, time.GetUtcNow(), limit, EndOfLease());
        if (taken.Count < SmallestPage)
            return taken;

        // The events of a backlog follow each other, so one page has most of them.
        var query = QueryOf(webhook, taken[0].Cursor, taken.Count - 1);
        if (!(await FeedOf(webhook).ListAsync(query, cancellationToken)).Is(out var page, out _))
            return taken;
        var events = page.Items.ToDictionary(news => news.Cursor);
        return taken.ConvertAll(delivery => delivery with { News = events.GetValueOrDefault(delivery.Cursor) });
    }

    /// <summary>Makes one try. Null where none was made: the delivery then becomes due again by itself.</summary>
    public async Task<(PostResult Result, WebhookTryReport Report)?> TryAsync(
        Webhook webhook,
        ImmutableArray<WebhookKey> opened,
        Delivery taken,
        CancellationToken cancellationToken
    )
    {
        var (started, number) = (time.GetUtcNow(), taken.Tries + 1);
        var found = taken.News is { } read
            ? await _gate.CheckEventAsync(webhook.Owner, read, cancellationToken)
            : await FeedOf(webhook).GetAsync(taken.Cursor, cancellationToken);
        if (found.Is(out var bare, out _))
            found = await RequestNotices.AddAsync(bare, GridOf(webhook), options.ConsoleUrl, cancellationToken);
        if (found.Refusal?.Code.IsRetriable() is true)
            return null;
        var result = found.Is(out var news, out var refusal)
            ? await sender.PostAsync(webhook with { Keys = opened }, news, cancellationToken)
            : new PostResult(null, $"not sent: {refusal.Detail}");

        if (result.Status == StatusCodes.Status410Gone)
            await DisableAsync(webhook, "the receiver answered 410 Gone");
        var ended = time.GetUtcNow();

        // Its owner's rights may come back, but an event that was removed doesn't.
        var isGone = refusal?.Code is RefusalCode.CursorExpired or RefusalCode.CursorUnknown;
        var next = result.Problem is null || isGone ? null : ended + _schedule.After(number, result.RetryAfter);
        var milliseconds = (long)(ended - started).TotalMilliseconds;
        if (result.Problem is { } problem && next is null)
            LogGivenUp(logger, taken.Event, webhook.Name, problem);
        return (result, new(taken.Event, taken.Type, number, started, milliseconds, result.Status, result.Problem, next));
    }

    private static EventQuery QueryOf(Webhook webhook, string after, int limit) =>
        new()
        {
            After = after,
            Limit = limit,
            Types = webhook.Types,
            Account = webhook.Account,
        };

    private static List<Delivery> DeliveriesOf(Webhook webhook, IEnumerable<GridEvent> events, DateTimeOffset due) =>
        [
            .. from news in events
            let position = FeedCursor.From(news.Cursor).Value.Position
            select new Delivery(webhook.Id, position, news.Cursor, news.Id, news.Type, Tries: 0, due) { News = news },
        ];

    // The random ticks tell this silo's deliveries from another's.
    private DateTimeOffset EndOfLease() =>
        (time.GetUtcNow() + options.Timeout + Margin).AddTicks(RandomNumberGenerator.GetInt32((int)TimeSpan.TicksPerMillisecond));

    private IVaultGrid GridOf(Webhook webhook) => _gate.For(webhook.Owner);

    private IEventFeed FeedOf(Webhook webhook) => GridOf(webhook).Events;

    // Its receiver must not take the feed for whole, so people have to enable it.
    private async Task SkipGapAsync(WebhookWork work, EventQuery query, CancellationToken cancellationToken)
    {
        // Since the cursor was read, another silo may have moved it on, or a failover back.
        var stored = await store.ListWorkAsync(time.GetUtcNow(), cancellationToken);
        if (stored.Find(current => current.Webhook.Id == work.Webhook.Id)?.Reached != work.Reached)
            return;
        if (!(await FeedOf(work.Webhook).ListAsync(query with { After = null }, cancellationToken)).Is(out var oldest, out _))
            return;
        const string Why = "events were removed before it got them; once enabled, it goes on with the oldest that were kept";
        if (await DisableAsync(work.Webhook, Why) is { } disabled)
            await queue.AddAsync(disabled, work.Reached, oldest.Next, DeliveriesOf(disabled, oldest.Items, time.GetUtcNow()));
    }

    // Null where the webhook has changed meanwhile.
    private async Task<Webhook?> DisableAsync(Webhook webhook, string why)
    {
        var disabled = webhook with { Disabled = why, Version = webhook.Version + 1 };
        return await store.SaveAsync(disabled, WebhookAlarms.Raised(webhook, why, time.GetUtcNow())) ? disabled : null;
    }

    [LoggerMessage(EventId = 7311, Level = LogLevel.Warning, Message = "Event {Event} was given up for webhook {Webhook}: {Problem}")]
    private static partial void LogGivenUp(ILogger logger, string @event, string webhook, string problem);
}
