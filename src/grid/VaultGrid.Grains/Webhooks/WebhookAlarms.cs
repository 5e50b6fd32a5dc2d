using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Webhooks;

/// <summary>The alarm that lasts while a webhook is disabled. Each method takes the webhook as it was before the change.</summary>
public static class WebhookAlarms
{
    private const string Kind = "webhook";

    /// <summary>The event for a webhook that is being disabled.</summary>
    public static NewEvent Raised(Webhook webhook, string why, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(webhook);
        return NewEvent.AlarmRaised(null, now, new(Kind, $"the webhook '{webhook.Name}' is disabled: {why}"));
    }

    /// <summary>The event for a webhook that is being enabled.</summary>
    public static NewEvent Cleared(Webhook webhook, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(webhook);
        return NewEvent.AlarmCleared(null, now, new(Kind, $"the webhook '{webhook.Name}' is enabled"));
    }
}
