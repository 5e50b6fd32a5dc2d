using System.Collections.Immutable;
using VaultGrid.Client;
using VaultGrid.Client.Grains;
using VaultGrid.Grains;
using VaultGrid.Grains.Webhooks;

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
    // For reading the event and recording the try, beside the time that the receiver has.
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(5);

    private readonly RightsGate _gate = new(grains, time);
    private readonly RetrySchedule _schedule = new(options);

    /// <summary>Adds deliveries for the next page of events. True where there may be more to do at once.</summary>
    public async Task<bool> CollectAsync(WebhookWork work, CancellationToken cancellationToken)
    {
        var webhook = work.Webhook;
        var query = new EventQuery
        {
            After = work.Reached,
            Limit = PageQuery.LimitMax,
            Types = webhook.Types,
            Account = webhook.Account,
        };
        var answer = await FeedOf(webhook).ListAsync(query, cancellationToken);
        if (answer.Refusal?.Code is RefusalCode.CursorExpired or RefusalCode.CursorUnknown)
            await SkipGapAsync(work, query, cancellationToken);
        else if (answer.Refusal?.Code.IsRetriable() is not true && answer.Refusal?.Detail != webhook.Paused)
            await store.SaveAsync(webhook with { Paused = answer.Refusal?.Detail, Version = webhook.Version + 1 });

        return answer.Is(out var page, out _)
            && page.Next != work.Reached
            && await queue.AddAsync(webhook, work.Reached, page.Next, page.Items, time.GetUtcNow())
            && (page.More || page.Items.Count > 0);
    }

    /// <summary>Takes due deliveries for the time of one try.</summary>
    public Task<List<Delivery>> TakeAsync(Webhook webhook, int limit)
    {
        var now = time.GetUtcNow();
        return queue.TakeAsync(webhook.Id, now, limit, until: now + options.Timeout + Margin);
    }

    /// <summary>Makes one try, and records it. Null where none was made: the delivery then becomes due again by itself.</summary>
    public async Task<PostResult?> TryAsync(
        Webhook webhook,
        ImmutableArray<WebhookKey> opened,
        Delivery taken,
        CancellationToken cancellationToken
    )
    {
        var (started, number) = (time.GetUtcNow(), taken.Tries + 1);
        var found = await FeedOf(webhook).GetAsync(taken.Cursor, cancellationToken);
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
        await queue.FinishAsync(taken, new(taken.Event, taken.Type, number, started, milliseconds, result.Status, result.Problem, next));
        if (result.Problem is { } problem && next is null)
            LogGivenUp(logger, taken.Event, webhook.Name, problem);
        return result;
    }

    private IVaultGrid GridOf(Webhook webhook) => _gate.For(webhook.Owner);

    private IEventFeed FeedOf(Webhook webhook) => GridOf(webhook).Events;

    // Its receiver must not take the feed for whole, so people have to enable it.
    private async Task SkipGapAsync(WebhookWork work, EventQuery query, CancellationToken cancellationToken)
    {
        if (!(await FeedOf(work.Webhook).ListAsync(query with { After = null }, cancellationToken)).Is(out var oldest, out _))
            return;
        if (
            await DisableAsync(
                work.Webhook,
                "events were removed before it got them; once enabled, it goes on with the oldest that were kept"
            )
        )
            await queue.AddAsync(work.Webhook, work.Reached, oldest.Next, oldest.Items, time.GetUtcNow());
    }

    private Task<bool> DisableAsync(Webhook webhook, string why)
    {
        var disabled = webhook with { Disabled = why, Version = webhook.Version + 1 };
        return store.SaveAsync(disabled, WebhookAlarms.Raised(webhook, why, time.GetUtcNow()));
    }

    [LoggerMessage(EventId = 7311, Level = LogLevel.Warning, Message = "Event {Event} was given up for webhook {Webhook}: {Problem}")]
    private static partial void LogGivenUp(ILogger logger, string @event, string webhook, string problem);
}
