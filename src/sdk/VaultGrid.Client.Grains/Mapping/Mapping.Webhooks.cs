namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static WebhookStatus ToStatus(WebhookReport report)
    {
        var webhook = report.Webhook;
        return new WebhookStatus
        {
            Name = webhook.Name,
            Url = webhook.Url,
            Owner = webhook.Owner.Caller,
            State = webhook switch
            {
                { Disabled: not null } => WebhookStates.Disabled,
                { Paused: not null } => WebhookStates.Paused,
                _ => WebhookStates.Active,
            },
            Detail = webhook.Disabled ?? webhook.Paused,
            Types = webhook.Types.IsEmpty ? null : [.. webhook.Types],
            Account = webhook.Account,
            Added = webhook.Added,
            Pending = report.Pending,
            Failed = report.Failed,
            Problem = report.Problem,
            Secret = report.NewKey.IsEmpty ? null : WebhookSignatures.SecretPrefix + Convert.ToBase64String(report.NewKey.Span),
            OldSecretUntil = report.OldKeysUntil,
        };
    }

    public static partial WebhookTry ToStatus(WebhookTryReport report);
}
