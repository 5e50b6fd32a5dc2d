namespace VaultGrid.Client;

/// <summary>A webhook and its deliveries.</summary>
public sealed record WebhookStatus
{
    /// <summary>Its name.</summary>
    public required string Name { get; init; }

    /// <summary>Where events go.</summary>
    public required string Url { get; init; }

    /// <summary>The caller who added it.</summary>
    public required string Owner { get; init; }

    /// <summary>One of <see cref="WebhookStates"/>.</summary>
    public required string State { get; init; }

    /// <summary>Why it is not active, for people.</summary>
    public string? Detail { get; init; }

    /// <summary>The types or resources that it gets; left out for all.</summary>
    public IReadOnlyList<string>? Types { get; init; }

    /// <summary>The only account whose events it gets.</summary>
    public string? Account { get; init; }

    /// <summary>When it was added.</summary>
    public required DateTimeOffset Added { get; init; }

    /// <summary>How many events wait for a try.</summary>
    public required long Pending { get; init; }

    /// <summary>How many events were given up, and can be sent again.</summary>
    public required long Failed { get; init; }

    /// <summary>Why its last try failed; before the first, why its address will be refused.</summary>
    public string? Problem { get; init; }

    /// <summary>Its new secret, <c>whsec_</c> and Base64. Only the answer that made the secret has it.</summary>
    public string? Secret { get; init; }

    /// <summary>Until when deliveries are also signed with an earlier secret.</summary>
    public DateTimeOffset? OldSecretUntil { get; init; }

    /// <summary>Leaves out the secret and the URL, which may have a token.</summary>
    public override string ToString() => $"webhook {Name} ({State})";
}

/// <summary>The values of <see cref="WebhookStatus.State"/>.</summary>
public static class WebhookStates
{
    /// <summary>It gets events.</summary>
    public const string Active = "active";

    /// <summary>Its owner has no right to read the feed. It goes on by itself when the right is back.</summary>
    public const string Paused = "paused";

    /// <summary>It gets nothing until it is enabled.</summary>
    public const string Disabled = "disabled";
}

/// <summary>One try to deliver an event.</summary>
public sealed record WebhookTry
{
    /// <summary>The event's id.</summary>
    public required string Event { get; init; }

    /// <summary>The event's type.</summary>
    public required string Type { get; init; }

    /// <summary>Counts from 1, and anew after a resend.</summary>
    public required int Number { get; init; }

    /// <summary>When it began.</summary>
    public required DateTimeOffset Started { get; init; }

    /// <summary>How long it took.</summary>
    public required long Milliseconds { get; init; }

    /// <summary>The receiver's HTTP status, if it answered.</summary>
    public int? Status { get; init; }

    /// <summary>Why it failed; left out where the event arrived.</summary>
    public string? Problem { get; init; }

    /// <summary>When the next try was planned; left out after the last.</summary>
    public DateTimeOffset? Next { get; init; }
}
