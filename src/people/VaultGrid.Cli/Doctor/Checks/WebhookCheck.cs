using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Events reach each webhook that the caller manages. Nothing is posted for this.</summary>
internal static class WebhookCheck
{
    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site) =>
        Finding.Of("the webhooks", await site.Grid.Webhooks.ListAsync(site.Run.Cancellation), page =>
            page.Items.Select(Judge).DefaultIfEmpty(Finding.Ok("this client", "manages none"))
        );

    private static Finding Judge(WebhookStatus webhook)
    {
        var subject = $"webhook {webhook.Name}";
        return webhook switch
        {
            { State: WebhookStates.Disabled } => Finding.Warning(
                subject,
                $"disabled: {webhook.Detail}",
                $"mend that, and run 'vaultgrid webhook enable {webhook.Name}'"
            ),
            { State: WebhookStates.Paused } => Finding.Warning(
                subject,
                $"paused: {webhook.Detail}",
                "give its owner the right back, or remove it"
            ),
            { Problem: { } problem } => Finding.Warning(
                subject,
                $"events don't arrive: {problem}",
                $"mend that, and run 'vaultgrid webhook test {webhook.Name}'"
            ),
            { Failed: > 0 } => Finding.Warning(
                subject,
                $"events given up: {webhook.Failed}",
                $"run 'vaultgrid webhook resend {webhook.Name}'"
            ),
            _ => Finding.Ok(subject, "no failure is known"),
        };
    }
}
