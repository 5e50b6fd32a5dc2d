using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Webhooks;

internal sealed class WebhookTestCommand()
    : LeafCommand("test", "Post a signed test event to a webhook; exit code 1 if the event doesn't arrive", "vaultgrid webhook test ledger")
{
    private readonly Argument<string> _name = WebhookCommands.Name();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var tried = await run.Grid.Webhooks.TestAsync(run.Get(_name), run.Cancellation).OrEnd();
        var report = new Report(JsonSerializer.SerializeToNode(tried, VaultGridJson.Answers.WebhookTry)!);
        return tried.Problem is { } problem
            ? report.Line($"{tried.Type} {tried.Event} did not arrive: {problem}").EndingWith(ExitCode.Refused)
            : report.Line($"{tried.Type} {tried.Event} arrived in {tried.Milliseconds} ms");
    }
}
