using VaultGrid.Client;

namespace VaultGrid.Cli.Webhooks;

internal sealed class WebhookResendCommand()
    : LeafCommand(
        "resend",
        "Deliver the events that were given up or wait for a retry now, or a single event",
        "vaultgrid webhook resend ledger"
    )
{
    private readonly Argument<string> _name = WebhookCommands.Name();
    private readonly Option<string?> _event = Inputs.Optional("--event ID", "Only this event, whether the event arrived or not");

    protected override async Task<Report> RunAsync(Invocation run) =>
        WebhookText.Report(
            await run.Grid.Webhooks.ResendAsync(run.Get(_name), new WebhookResend { Event = run.Get(_event) }, run.Cancellation).OrEnd()
        );
}
