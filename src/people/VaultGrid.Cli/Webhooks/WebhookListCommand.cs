using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Webhooks;

internal sealed class WebhookListCommand()
    : LeafCommand("list", "List your webhooks; all of them if you operate the grid", "vaultgrid webhook list")
{
    protected override async Task<Report> RunAsync(Invocation run)
    {
        var webhooks = (await run.Grid.Webhooks.ListAsync(run.Cancellation).OrEnd()).Items;
        return new Report(new JsonObject { ["webhooks"] = new JsonArray([.. webhooks.Select(WebhookText.Json)]) }).Table(
            ["webhook", "url", "owner", "pending", "failed", "state"],
            webhooks.Select(webhook =>
                new[] { webhook.Name, webhook.Url, webhook.Owner, $"{webhook.Pending}", $"{webhook.Failed}", WebhookText.StateOf(webhook) }
            )
        );
    }
}
