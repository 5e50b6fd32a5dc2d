using VaultGrid.Client;

namespace VaultGrid.Cli.Webhooks;

/// <summary>A change that takes nothing but the webhook's name.</summary>
internal sealed class WebhookChangeCommand : LeafCommand
{
    private readonly Argument<string> _name = WebhookCommands.Name();
    private readonly Func<IWebhooks, string, CancellationToken, Task<Outcome<WebhookStatus>>> _change;

    public WebhookChangeCommand(
        string verb,
        string description,
        Func<IWebhooks, string, CancellationToken, Task<Outcome<WebhookStatus>>> change
    )
        : base(verb, description, $"vaultgrid webhook {verb} ledger")
    {
        _change = change;
        Arguments.Add(_name);
    }

    protected override async Task<Report> RunAsync(Invocation run) =>
        WebhookText.Report(await _change(run.Grid.Webhooks, run.Get(_name), run.Cancellation).OrEnd());
}
