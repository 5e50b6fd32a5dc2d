namespace VaultGrid.Grains;

/// <summary>Adds a webhook. Its filter and cursor were checked by reading the feed as its owner.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Url">Where events go.</param>
/// <param name="Owner">The caller.</param>
/// <param name="Types">The types or resources that it gets. Empty for all.</param>
/// <param name="Account">The only account whose events it gets.</param>
/// <param name="After">The cursor behind which it starts.</param>
[GenerateSerializer, Immutable, Alias("vg.webhook.add.v1")]
public sealed record AddWebhook(
    [property: Id(0)] string Name,
    [property: Id(1)] string Url,
    [property: Id(2)] WebhookOwner Owner,
    [property: Id(3)] ImmutableArray<string> Types,
    [property: Id(4)] string? Account,
    [property: Id(5)] string After
);

/// <summary>Names a webhook.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Owner">The identity that must own it; null for any.</param>
[GenerateSerializer, Immutable, Alias("vg.webhook.name.v1")]
public sealed record WebhookName([property: Id(0)] string Name, [property: Id(1)] string? Owner);

/// <summary>A webhook and its deliveries.</summary>
/// <param name="Webhook">The webhook, without its keys.</param>
/// <param name="Pending">The events that wait for a try.</param>
/// <param name="Failed">The events that were given up.</param>
/// <param name="OldKeysUntil">When the last key before the newest stops signing.</param>
/// <param name="NewKey">The key that this call made; empty otherwise.</param>
[GenerateSerializer, Immutable, Alias("vg.webhook.report.v1")]
public sealed record WebhookReport(
    [property: Id(0)] Webhook Webhook,
    [property: Id(1)] long Pending,
    [property: Id(2)] long Failed,
    [property: Id(3)] DateTimeOffset? OldKeysUntil,
    [property: Id(4)] ReadOnlyMemory<byte> NewKey
)
{
    /// <summary>Why its last try failed; before the first, why its address will be refused.</summary>
    [Id(5)]
    public string? Problem { get; init; }
}

/// <summary>One try to deliver an event.</summary>
/// <param name="Event">The event's id.</param>
/// <param name="Type">The event's type.</param>
/// <param name="Number">Counts from 1, and anew after a resend.</param>
/// <param name="Started">When it began.</param>
/// <param name="Milliseconds">How long it took.</param>
/// <param name="Status">The receiver's HTTP status, if it answered.</param>
/// <param name="Problem">Why it failed; null where it didn't.</param>
/// <param name="Next">When the next try was planned.</param>
[GenerateSerializer, Immutable, Alias("vg.webhook.try.v1")]
public sealed record WebhookTryReport(
    [property: Id(0)] string Event,
    [property: Id(1)] string Type,
    [property: Id(2)] int Number,
    [property: Id(3)] DateTimeOffset Started,
    [property: Id(4)] long Milliseconds,
    [property: Id(5)] int? Status,
    [property: Id(6)] string? Problem,
    [property: Id(7)] DateTimeOffset? Next
);

/// <summary>A page of webhooks or of tries.</summary>
/// <param name="Items">The items.</param>
/// <param name="Next">The cursor of the next page; null on the last.</param>
[GenerateSerializer, Immutable, Alias("vg.webhook.page.v1`1")]
public sealed record WebhookPage<T>([property: Id(0)] ImmutableArray<T> Items, [property: Id(1)] string? Next);
