using System.Text.Json.Serialization;

namespace VaultGrid.Grains;

/// <summary>An endpoint to which events are posted, as it is stored.</summary>
[GenerateSerializer, Immutable, Alias("vg.webhook.v1")]
public sealed record Webhook
{
    /// <summary>Tells it from an earlier webhook of the same name.</summary>
    [Id(0)]
    public required string Id { get; init; }

    /// <summary>Its name, unique in the grid.</summary>
    [Id(1)]
    public required string Name { get; init; }

    /// <summary>Where events go.</summary>
    [Id(2)]
    public required string Url { get; init; }

    /// <summary>The caller who added it. It gets what that caller may see.</summary>
    [Id(3)]
    public required WebhookOwner Owner { get; init; }

    /// <summary>The types or resources that it gets. Empty for all.</summary>
    [Id(4)]
    public ImmutableArray<string> Types { get; init; } = [];

    /// <summary>The only account whose events it gets.</summary>
    [Id(5)]
    public string? Account { get; init; }

    /// <summary>The keys that sign its deliveries, newest first. Empty in reports.</summary>
    [Id(6)]
    public ImmutableArray<WebhookKey> Keys { get; init; } = [];

    /// <summary>When it was added.</summary>
    [Id(7)]
    public required DateTimeOffset Added { get; init; }

    /// <summary>Why it gets nothing until somebody enables it.</summary>
    [Id(8)]
    public string? Disabled { get; init; }

    /// <summary>Why its owner can't read the feed now. It goes on by itself when that ends.</summary>
    [Id(9)]
    public string? Paused { get; init; }

    /// <summary>Counts its changes. A change is stored only by who knows the one before.</summary>
    [Id(10)]
    public long Version { get; init; }
}

/// <summary>A caller, and the way by which it came: a relay's rights narrow those of its callers.</summary>
/// <param name="Caller">Its identity.</param>
/// <param name="Relay">The identity of the relay that spoke for it.</param>
/// <param name="Hops">How many relays its call passed.</param>
[GenerateSerializer, Immutable, Alias("vg.webhook.owner.v1")]
public sealed record WebhookOwner([property: Id(0)] string Caller, [property: Id(1)] string? Relay, [property: Id(2)] int Hops);

/// <summary>An HMAC key of a webhook. Silos hold it, so it proves nothing against a silo.</summary>
/// <param name="Bytes">The key; empty where it is sealed.</param>
/// <param name="Until">When it stops signing; null for the newest.</param>
[GenerateSerializer, Immutable, Alias("vg.webhook.key.v1")]
public sealed record WebhookKey([property: Id(0)] ReadOnlyMemory<byte> Bytes, [property: Id(1)] DateTimeOffset? Until)
{
    /// <summary>The key as it is sealed for each silo; null until one seals it, so that earlier versions read the row.</summary>
    [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<WebhookKeyBox>? Boxes { get; init; }
}

/// <summary>A webhook's key, sealed for one silo.</summary>
/// <param name="Silo">The silo's name.</param>
/// <param name="Recipient">The silo's public key: a P-256 point of 65 bytes.</param>
/// <param name="Box">The sealed key; empty while the silo waits for another to seal it.</param>
[GenerateSerializer, Immutable, Alias("vg.webhook.box.v1")]
public sealed record WebhookKeyBox(
    [property: Id(0)] string Silo,
    [property: Id(1)] ReadOnlyMemory<byte> Recipient,
    [property: Id(2)] ReadOnlyMemory<byte> Box
);
