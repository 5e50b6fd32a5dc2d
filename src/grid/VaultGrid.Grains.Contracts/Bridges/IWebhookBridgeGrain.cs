namespace VaultGrid.Grains;

/// <summary>The entrance to the webhooks (key: <see cref="IGridGrain.Key"/>). It changes their rows; the silos deliver.</summary>
[Alias("vg.bridge.webhook.v1")]
public interface IWebhookBridgeGrain : IGrainWithStringKey
{
    /// <summary>Adds a webhook, and tells its key.</summary>
    [Alias("add")]
    Task<Answer<WebhookReport>> AddAsync(AddWebhook command, CancellationToken cancellationToken);

    /// <summary>An owner's webhooks, or all, in order of name.</summary>
    [Alias("list")]
    Task<Answer<WebhookPage<WebhookReport>>> ListAsync(string? owner, CancellationToken cancellationToken);

    /// <summary>One webhook.</summary>
    [Alias("get")]
    Task<Answer<WebhookReport>> GetAsync(WebhookName webhook, CancellationToken cancellationToken);

    /// <summary>Removes a webhook with its deliveries and tries, and tells how it stood.</summary>
    [Alias("remove")]
    Task<Answer<WebhookReport>> RemoveAsync(WebhookName webhook, CancellationToken cancellationToken);

    /// <summary>Lets a disabled webhook go on.</summary>
    [Alias("enable")]
    Task<Answer<WebhookReport>> EnableAsync(WebhookName webhook, CancellationToken cancellationToken);

    /// <summary>Makes a new key, and tells it. The earlier ones sign beside it during the overlap.</summary>
    [Alias("rotate")]
    Task<Answer<WebhookReport>> RotateAsync(WebhookName webhook, TimeSpan overlap, CancellationToken cancellationToken);

    /// <summary>A webhook's tries, newest first.</summary>
    [Alias("tries")]
    Task<Answer<WebhookPage<WebhookTryReport>>> ListTriesAsync(
        WebhookName webhook,
        string? after,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>Starts the delivery of one event anew, or of all that failed.</summary>
    [Alias("resend")]
    Task<Answer<WebhookReport>> ResendAsync(WebhookName webhook, string? eventId, CancellationToken cancellationToken);

    /// <summary>Posts a test event, and tells how that went.</summary>
    [Alias("test")]
    Task<Answer<WebhookTryReport>> TestAsync(WebhookName webhook, CancellationToken cancellationToken);
}
