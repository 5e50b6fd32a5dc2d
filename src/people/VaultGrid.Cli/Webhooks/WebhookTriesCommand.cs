using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Webhooks;

internal sealed class WebhookTriesCommand()
    : LeafCommand("tries", "List a webhook's tries by page, newest first", "vaultgrid webhook tries ledger")
{
    private readonly Argument<string> _name = WebhookCommands.Name();
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run);
        var page = await run.Grid.Webhooks.ListTriesAsync(run.Get(_name), query, run.Cancellation).OrEnd();
        var json = new JsonObject
        {
            ["tries"] = JsonSerializer.SerializeToNode(page.Items, VaultGridJson.Answers.IReadOnlyListWebhookTry),
            ["next"] = page.Next,
        };
        var report = new Report(json).Table(
            ["started", "event", "type", "try", "result"],
            page.Items.Select(tried => new[] { UtcTime.Format(tried.Started), tried.Event, tried.Type, $"{tried.Number}", ResultOf(tried) })
        );
        return _page.More(report, page.Next);
    }

    private static string ResultOf(WebhookTry tried) =>
        tried switch
        {
            { Problem: null } => $"arrived in {tried.Milliseconds} ms",
            { Next: { } next } => $"{tried.Problem}; again at {UtcTime.Format(next)}",
            _ => $"{tried.Problem}; given up",
        };
}
