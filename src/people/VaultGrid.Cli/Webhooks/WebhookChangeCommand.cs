using VaultGrid.Client;

namespace VaultGrid.Cli.Webhooks;

/// <summary>A change that takes nothing but the webhook's name.</summary>
internal sealed class WebhookChangeCommand(
    string verb,
    string description,
    Func<IWebhooks, string, CancellationToken, Task<Outcome<WebhookStatus>>> change
) : LeafCommand(verb, description, $"vaultgrid webhook {verb} ledger")
{
    private readonly Argument<string> _name = WebhookCommands.Name();

    protected override async Task<Report> RunAsync(Invocation run) =>
        WebhookText.Report(await change(run.Grid.Webhooks, run.Get(_name), run.Cancellation).OrEnd());
}
