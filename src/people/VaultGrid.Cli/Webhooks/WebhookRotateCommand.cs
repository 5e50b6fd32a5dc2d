using VaultGrid.Client;

namespace VaultGrid.Cli.Webhooks;

internal sealed class WebhookRotateCommand()
    : LeafCommand("rotate", "Give a webhook a new secret, and show the secret", "vaultgrid webhook rotate ledger --overlap 2h")
{
    private readonly Argument<string> _name = WebhookCommands.Name();
    private readonly Option<TimeSpan?> _overlap = Inputs.Span(
        "--overlap",
        "How long the old secret signs too: a day unless given, 7 at most"
    );
    private readonly Option<bool> _leaked = Inputs.Flag("--leaked", "End the old secret at once");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_leaked) && run.IsGiven(_overlap))
            throw CommandEndedException.Usage("give --leaked or --overlap, not both");
        var overlap = run.Get(_leaked) ? TimeSpan.Zero : run.Get(_overlap);
        var rotation = new SecretRotation { OverlapSeconds = (int?)overlap?.TotalSeconds };
        return WebhookText.Report(await run.Grid.Webhooks.RotateAsync(run.Get(_name), rotation, run.Cancellation).OrEnd());
    }
}
