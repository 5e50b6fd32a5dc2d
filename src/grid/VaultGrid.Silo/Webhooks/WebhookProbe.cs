using VaultGrid.Client;
using VaultGrid.Grains;
using VaultGrid.Grains.Webhooks;
using VaultGrid.Silo.Events;

namespace VaultGrid.Silo.Webhooks;

/// <summary>A test takes the way of a real delivery, with its checks and its signature, but is in no feed and no queue.</summary>
internal sealed class WebhookProbe(WebhookStore store, DeliveryQueue queue, WebhookSender sender, WebhookSeal seal, TimeProvider time)
    : IWebhookProbe
{
    // The caller waits for the result, and calls between silos end after 30 seconds.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(20);

    public async Task<string?> FindProblemAsync(Webhook webhook, CancellationToken cancellationToken) =>
        await store.ListTriesAsync(webhook, long.MaxValue, limit: 1, cancellationToken) is [var last]
            ? last.Try.Problem
            : await sender.CheckAddressAsync(webhook, cancellationToken);

    public async Task<Outcome<WebhookTryReport>> TestAsync(Webhook webhook, CancellationToken cancellationToken)
    {
        if (seal.Open(webhook) is not { } opened)
            return new Refusal(
                RefusalCode.WebhookConflict,
                $"this silo can't open the secret of '{webhook.Name}': try again in some seconds, or rotate the secret"
            );

        var started = time.GetUtcNow();
        var news = new GridEvent
        {
            Id = EventRows.NewId(),
            Type = EventTypes.WebhookTest,
            Timestamp = started,
            Cursor = "",
            Version = 0,
            Data = new EventData(),
        };
        var result = await sender.PostAsync(opened, news, MaxWait, cancellationToken);
        var milliseconds = (long)(time.GetUtcNow() - started).TotalMilliseconds;
        var tried = new WebhookTryReport(news.Id, news.Type, Number: 1, started, milliseconds, result.Status, result.Problem, Next: null);
        await queue.RecordAsync(webhook, tried);
        return tried;
    }
}
