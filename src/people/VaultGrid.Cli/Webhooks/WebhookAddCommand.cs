using VaultGrid.Cli.Events;
using VaultGrid.Client;

namespace VaultGrid.Cli.Webhooks;

internal sealed class WebhookAddCommand()
    : LeafCommand(
        "add",
        "Add a webhook for the events that you may see, and show the webhook's secret",
        "vaultgrid webhook add ledger --url https://backend.example/events --type deposit.final,payment"
    )
{
    private readonly Argument<string> _name = WebhookCommands.Name();
    private readonly Option<string> _url = Inputs.Required("--url URL", "The receiver's HTTPS URL");
    private readonly EventFilterOptions _filter = new();
    private readonly Option<string?> _after = Inputs.Optional("--after CURSOR", "Start behind this cursor instead of now");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var webhook = new NewWebhook
        {
            Name = run.Get(_name),
            Url = run.Get(_url),
            Types = _filter.Types(run),
            Account = run.Get(_filter.Account),
            After = run.Get(_after),
        };
        var added = await run.Grid.Webhooks.AddAsync(webhook, run.Cancellation).OrEnd();
        if (added.Problem is { } problem)
            run.Screen.Progress($"warning: no event can arrive: {problem}; mend that, and run 'vaultgrid webhook test {webhook.Name}'");
        return WebhookText.Report(added);
    }
}
