namespace VaultGrid.Client;

/// <summary>
/// Endpoints to which the grid posts its events, by the Standard Webhooks specification (docs/build/events.md). A webhook belongs to the
/// caller who added it, and gets the events that this caller may see. Receivers check deliveries with <see cref="WebhookVerifier"/>.
/// </summary>
public interface IWebhooks
{
    /// <summary>
    /// Adds a webhook. Only this answer has its <see cref="WebhookStatus.Secret"/>; if the answer is lost, rotate the secret.
    /// </summary>
    Task<Outcome<WebhookStatus>> AddAsync(NewWebhook webhook, CancellationToken cancellationToken);

    /// <summary>The caller's webhooks, in order of name. Whoever operates the grid gets all.</summary>
    Task<Outcome<Page<WebhookStatus>>> ListAsync(CancellationToken cancellationToken);

    /// <summary>One webhook.</summary>
    Task<Outcome<WebhookStatus>> GetAsync(string name, CancellationToken cancellationToken);

    /// <summary>Removes a webhook with its pending deliveries and its tries.</summary>
    Task<Outcome<WebhookStatus>> RemoveAsync(string name, CancellationToken cancellationToken);

    /// <summary>Lets a disabled webhook go on where it stopped.</summary>
    Task<Outcome<WebhookStatus>> EnableAsync(string name, CancellationToken cancellationToken);

    /// <summary>Makes a new secret, which only this answer has. During the overlap, deliveries are signed with both.</summary>
    Task<Outcome<WebhookStatus>> RotateAsync(string name, SecretRotation rotation, CancellationToken cancellationToken);

    /// <summary>A webhook's tries by page, newest first.</summary>
    Task<Outcome<Page<WebhookTry>>> ListTriesAsync(string name, PageQuery page, CancellationToken cancellationToken);

    /// <summary>Starts deliveries anew, with all their retries.</summary>
    Task<Outcome<WebhookStatus>> ResendAsync(string name, WebhookResend resend, CancellationToken cancellationToken);

    /// <summary>Posts one signed <see cref="EventTypes.WebhookTest"/> now. A try that fails is an answer too, and isn't repeated.</summary>
    Task<Outcome<WebhookTry>> TestAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<WebhookTry>>(new Refusal(RefusalCode.InputUnsupported, "this implementation of IWebhooks sends no tests"));
}
