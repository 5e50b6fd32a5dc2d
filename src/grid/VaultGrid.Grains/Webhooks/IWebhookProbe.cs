namespace VaultGrid.Grains.Webhooks;

/// <summary>Finds out whether a webhook's receiver can be reached from this silo.</summary>
public interface IWebhookProbe
{
    /// <summary>Why the last try failed; before the first, why the address will be refused. Null if nothing is known to be wrong.</summary>
    Task<string?> FindProblemAsync(Webhook webhook, CancellationToken cancellationToken);

    /// <summary>Posts a test event once, and records the try.</summary>
    Task<Outcome<WebhookTryReport>> TestAsync(Webhook webhook, CancellationToken cancellationToken);
}
