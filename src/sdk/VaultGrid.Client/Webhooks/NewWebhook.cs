namespace VaultGrid.Client;

/// <summary>A webhook to add.</summary>
public sealed record NewWebhook
{
    /// <summary>Up to 64 lower-case letters, digits and hyphens; unique in the grid.</summary>
    public required string Name { get; init; }

    /// <summary>An HTTPS URL. Its host must have only public addresses, or those that the silos' settings list.</summary>
    public required string Url { get; init; }

    /// <summary>Only these <see cref="EventTypes"/>. A resource such as <c>payment</c> stands for all its types.</summary>
    public IReadOnlyList<string>? Types { get; init; }

    /// <summary>Only this wallet account's events, or those of several with commas.</summary>
    public string? Account { get; init; }

    /// <summary>The cursor behind which it starts.</summary>
    /// <value>The end of the feed.</value>
    public string? After { get; init; }
}

/// <summary>How a webhook's secret is replaced.</summary>
public sealed record SecretRotation
{
    /// <summary>How long earlier secrets go on signing beside the new one. Give 0 for a secret that has leaked.</summary>
    /// <value>A day; seven at most.</value>
    public int? OverlapSeconds { get; init; }
}

/// <summary>Selects the deliveries to start anew.</summary>
public sealed record WebhookResend
{
    /// <summary>The id of one event, whether it arrived or not.</summary>
    /// <value>All events that were given up.</value>
    public string? Event { get; init; }
}
