using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Webhooks;

internal static class WebhookText
{
    public static JsonNode Json(WebhookStatus webhook) => JsonSerializer.SerializeToNode(webhook, VaultGridJson.Answers.WebhookStatus)!;

    public static string StateOf(WebhookStatus webhook) =>
        webhook switch
        {
            { Detail: { } why } => $"{webhook.State}: {why}",
            { Problem: { } problem } => $"{webhook.State}, but failing: {problem}",
            _ => webhook.State,
        };

    public static Report Report(WebhookStatus webhook)
    {
        var report = new Report(Json(webhook))
            .Field("webhook", webhook.Name)
            .Field("url", webhook.Url)
            .Field("state", StateOf(webhook))
            .Field("types", webhook.Types is { } types ? string.Join(", ", types) : "all")
            .Field("account", webhook.Account ?? "all")
            .Field("pending", webhook.Pending)
            .Field("failed", webhook.Failed);
        if (webhook.OldSecretUntil is { } until)
            report.Field("old secret", $"signs too until {UtcTime.Format(until)}");
        return webhook.Secret is { } secret
            ? report.Field("secret", secret).Line("the secret is shown only now: give it to the receiver")
            : report;
    }
}
