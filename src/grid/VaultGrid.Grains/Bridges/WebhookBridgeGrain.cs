using Orleans.Concurrency;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.Webhooks;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets calls in to the webhooks' rows.</summary>
[StatelessWorker, Reentrant]
internal sealed class WebhookBridgeGrain(BridgeAdmission admission, IWebhookStore store, IWebhookProbe probe, TimeProvider time)
    : Grain,
        IWebhookBridgeGrain
{
    private const string Door = "webhooks";

    // Each may wait for a name server.
    private const int ReportsAtOnce = 32;

    public Task<Answer<WebhookReport>> AddAsync(AddWebhook command, CancellationToken cancellationToken) =>
        admission.RunAsync<WebhookReport>(Door, async () =>
        {
            if (
                !WebhookDecisions
                    .Add(command, await store.ListAsync(cancellationToken), time.GetUtcNow())
                    .Is(out var webhook, out var refusal)
            )
                return refusal;
            return await store.AddAsync(webhook, command.After)
                ? await ReportAsync(webhook, cancellationToken) with
                {
                    NewKey = webhook.Keys[0].Bytes,
                }
                : new Refusal(
                    RefusalCode.WebhookConflict,
                    $"there is a webhook '{command.Name}' already; if its secret was lost, rotate it"
                );
        });

    public Task<Answer<WebhookPage<WebhookReport>>> ListAsync(string? owner, CancellationToken cancellationToken) =>
        admission.RunAsync<WebhookPage<WebhookReport>>(Door, async () =>
        {
            var reports = new List<WebhookReport>();
            foreach (var some in (await store.ListAsync(cancellationToken)).Where(webhook => IsOf(webhook, owner)).Chunk(ReportsAtOnce))
                reports.AddRange(await Task.WhenAll(some.Select(webhook => ReportAsync(webhook, cancellationToken))));
            return new WebhookPage<WebhookReport>([.. reports], null);
        });

    public Task<Answer<WebhookReport>> GetAsync(WebhookName webhook, CancellationToken cancellationToken) =>
        EnterAsync<WebhookReport>(webhook, async found => await ReportAsync(found, cancellationToken), cancellationToken);

    public Task<Answer<WebhookReport>> RemoveAsync(WebhookName webhook, CancellationToken cancellationToken) =>
        EnterAsync<WebhookReport>(
            webhook,
            async found =>
            {
                var last = await ReportAsync(found with { Disabled = "it was removed" }, cancellationToken);
                await store.RemoveAsync(found);
                return last;
            },
            cancellationToken
        );

    public Task<Answer<WebhookReport>> EnableAsync(WebhookName webhook, CancellationToken cancellationToken) =>
        EnterAsync<WebhookReport>(
            webhook,
            async found => await SaveAsync(found with { Disabled = null }, cancellationToken, EndOfAlarm(found)),
            cancellationToken
        );

    public Task<Answer<WebhookReport>> RotateAsync(WebhookName webhook, TimeSpan overlap, CancellationToken cancellationToken) =>
        EnterAsync<WebhookReport>(
            webhook,
            async found =>
                WebhookDecisions.Rotate(found, overlap, time.GetUtcNow()).Is(out var rotated, out var refusal)
                    ? (await SaveAsync(rotated, cancellationToken)).Then<WebhookReport>(report =>
                        report with
                        {
                            NewKey = rotated.Keys[0].Bytes,
                        }
                    )
                    : refusal,
            cancellationToken
        );

    public Task<Answer<WebhookPage<WebhookTryReport>>> ListTriesAsync(
        WebhookName webhook,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WebhookPage<WebhookTryReport>>(
            webhook,
            async found =>
            {
                if (!Paging.Below(after).Is(out var below, out var refusal))
                    return refusal;
                var tries = await store.ListTriesAsync(found, below, limit + 1, cancellationToken);
                var (rows, next) = Paging.Cut(tries, limit, row => Paging.CursorOf(row.Position));
                return new WebhookPage<WebhookTryReport>([.. rows.Select(row => row.Try)], next);
            },
            cancellationToken
        );

    public Task<Answer<WebhookReport>> ResendAsync(WebhookName webhook, string? eventId, CancellationToken cancellationToken) =>
        EnterAsync<WebhookReport>(
            webhook,
            async found =>
                eventId is null || IsEventId(eventId)
                    ? await ResendAsync(found, eventId, cancellationToken)
                    : new Refusal(RefusalCode.InputMalformed, "an event's id is evt_ and 32 hex digits"),
            cancellationToken
        );

    public Task<Answer<WebhookTryReport>> TestAsync(WebhookName webhook, CancellationToken cancellationToken) =>
        EnterAsync<WebhookTryReport>(webhook, async found => await probe.TestAsync(found, cancellationToken), cancellationToken);

    private static bool IsOf(Webhook webhook, string? owner) => owner is null || webhook.Owner.Caller == owner;

    private static bool IsEventId(string text) =>
        text is ['e', 'v', 't', '_', .. { Length: 32 } digits] && digits.All(char.IsAsciiHexDigitLower);

    private async Task<Answer<WebhookReport>> ResendAsync(Webhook webhook, string? eventId, CancellationToken cancellationToken) =>
        await store.ResendAsync(webhook, eventId, time.GetUtcNow()) || eventId is null
            ? await ReportAsync(webhook, cancellationToken)
            : new Refusal(RefusalCode.ResourceUnknown, $"the webhook '{webhook.Name}' has no delivery of {eventId}");

    private NewEvent[] EndOfAlarm(Webhook webhook) => webhook.Disabled is null ? [] : [WebhookAlarms.Cleared(webhook, time.GetUtcNow())];

    private async Task<Outcome<WebhookReport>> SaveAsync(Webhook changed, CancellationToken cancellationToken, params NewEvent[] events) =>
        await store.SaveAsync(changed with { Version = changed.Version + 1 }, events)
            ? await ReportAsync(changed, cancellationToken)
            : new Refusal(RefusalCode.WebhookConflict, $"the webhook '{changed.Name}' was changed meanwhile: repeat the call");

    private async Task<WebhookReport> ReportAsync(Webhook webhook, CancellationToken cancellationToken)
    {
        var (pending, failed) = await store.CountAsync(webhook, cancellationToken);
        var oldKeysUntil = webhook.Keys.Select(key => key.Until).Where(until => until > time.GetUtcNow()).Max();
        return new WebhookReport(webhook with { Keys = [] }, pending, failed, oldKeysUntil, NewKey: default)
        {
            Problem = await probe.FindProblemAsync(webhook, cancellationToken),
        };
    }

    // Somebody else's webhook is refused like an unknown one.
    private async Task<Answer<T>> EnterAsync<T>(WebhookName named, Func<Webhook, Task<Answer<T>>> call, CancellationToken cancellationToken)
        where T : class =>
        WebhookDecisions.CheckName(named.Name) is { } misnamed
            ? misnamed
            : await admission.RunAsync<T>(Door, async () =>
                await store.FindAsync(named.Name, cancellationToken) is { } found && IsOf(found, named.Owner)
                    ? await call(found)
                    : new Refusal(RefusalCode.ResourceUnknown, $"you have no webhook '{named.Name}'")
            );
}
