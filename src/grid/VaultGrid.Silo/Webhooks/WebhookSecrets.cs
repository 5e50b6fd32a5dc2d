using VaultGrid.Grains;
using VaultGrid.Grains.Webhooks;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// Looks after the stored secrets, for one dispatcher: seals those that lie readable, asks for those that this silo can't open, and
/// answers other silos. A webhook whose secret nobody opens is disabled, with the alarm, until somebody can.
/// </summary>
/// <param name="store">The webhooks.</param>
/// <param name="seal">This silo's key.</param>
/// <param name="time">The clock.</param>
/// <param name="patience">How long other silos have to answer.</param>
internal sealed class WebhookSecrets(WebhookStore store, WebhookSeal seal, TimeProvider time, TimeSpan patience)
{
    // Stored with the webhook, and recognised by these words.
    private const string Lost =
        "no running silo has a key that opens its secret: put back the file of VaultGrid:Webhooks:KeyFile, or rotate the secret";

    // Opening a secret costs too much for every round.
    private Dictionary<string, Seen> _seen = [];

    /// <summary>The ids of the webhooks for which this silo can sign.</summary>
    public async Task<HashSet<string>> TendAsync(IEnumerable<Webhook> webhooks)
    {
        var seen = new Dictionary<string, Seen>();
        foreach (var webhook in webhooks)
            seen[webhook.Id] = await TendAsync(webhook, _seen.GetValueOrDefault(webhook.Id));
        _seen = seen;
        return [.. seen.Where(one => one.Value.Opens).Select(one => one.Key)];
    }

    private async Task<Seen> TendAsync(Webhook webhook, Seen? before)
    {
        var now = time.GetUtcNow();
        var next = webhook with { Version = webhook.Version + 1 };
        if (before?.Version == webhook.Version)
        {
            // The row has had this silo's empty box since then, and no silo has written it.
            if (!before.Opens && webhook.Disabled is null && now - before.Since >= patience)
                await store.SaveAsync(next with { Disabled = Lost }, WebhookAlarms.Raised(webhook, Lost, now));
            return before;
        }

        // The store seals what it writes. After a write, whoever wins it, the next round finds another version.
        var opens = seal.Open(webhook) is not null;
        if (opens && webhook.Disabled == Lost)
            await store.SaveAsync(next with { Disabled = null }, WebhookAlarms.Cleared(webhook, now));
        else if (!ReferenceEquals(seal.Close(webhook), webhook))
            await store.SaveAsync(next);
        return new Seen(webhook.Version, opens, now);
    }

    private sealed record Seen(long Version, bool Opens, DateTimeOffset Since);
}
