namespace VaultGrid.Client.Operations;

/// <summary>Sends each method of <see cref="IWebhooks"/> as its operation.</summary>
internal sealed class WebhookClient(IOperationTransport transport) : IWebhooks
{
    public Task<Outcome<WebhookStatus>> AddAsync(NewWebhook webhook, CancellationToken cancellationToken) =>
        transport.SendAsync(WebhookOperations.AddWebhook, webhook, cancellationToken);

    public Task<Outcome<Page<WebhookStatus>>> ListAsync(CancellationToken cancellationToken) =>
        transport.SendAsync(WebhookOperations.ListWebhooks, default, cancellationToken);

    public Task<Outcome<WebhookStatus>> GetAsync(string name, CancellationToken cancellationToken) =>
        transport.SendAsync(WebhookOperations.GetWebhook, name, cancellationToken);

    public Task<Outcome<WebhookStatus>> RemoveAsync(string name, CancellationToken cancellationToken) =>
        transport.SendAsync(WebhookOperations.RemoveWebhook, name, cancellationToken);

    public Task<Outcome<WebhookStatus>> EnableAsync(string name, CancellationToken cancellationToken) =>
        transport.SendAsync(WebhookOperations.EnableWebhook, name, cancellationToken);

    public Task<Outcome<WebhookStatus>> RotateAsync(string name, SecretRotation rotation, CancellationToken cancellationToken) =>
        transport.SendAsync(WebhookOperations.RotateWebhookSecret, (name, rotation), cancellationToken);

    public Task<Outcome<Page<WebhookTry>>> ListTriesAsync(string name, PageQuery page, CancellationToken cancellationToken) =>
        transport.SendAsync(WebhookOperations.ListWebhookTries, (name, page), cancellationToken);

    public Task<Outcome<WebhookStatus>> ResendAsync(string name, WebhookResend resend, CancellationToken cancellationToken) =>
        transport.SendAsync(WebhookOperations.ResendToWebhook, (name, resend), cancellationToken);
}
