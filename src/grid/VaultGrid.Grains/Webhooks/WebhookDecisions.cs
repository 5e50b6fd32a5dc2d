using System.Security.Cryptography;

namespace VaultGrid.Grains.Webhooks;

/// <summary>The rules for adding a webhook and changing its keys.</summary>
internal static class WebhookDecisions
{
    private const int MostInGrid = 256;
    private const int MostOfOwner = 16;
    private const int MostKeys = 4;
    private const int KeyBytes = 32;
    private const int LongestUrl = 2048;

    private static readonly TimeSpan LongestOverlap = TimeSpan.FromDays(7);

    public static Refusal? CheckName(string name) =>
        WalletNames.Check(name) is null
            ? null
            : new Refusal(
                RefusalCode.InputMalformed,
                "a webhook's name is 1 to 64 lower-case letters, digits and hyphens, starting with a letter or digit"
            );

    /// <summary>Whether the URL's host is public is checked at each connection, since a name can change its addresses.</summary>
    public static Outcome<Webhook> Add(AddWebhook command, IReadOnlyList<Webhook> existing, DateTimeOffset now)
    {
        if (CheckName(command.Name) is { } misnamed)
            return misnamed;
        if (
            command.Url.Length > LongestUrl
            || !Uri.TryCreate(command.Url, UriKind.Absolute, out var url)
            || url is not { Scheme: "https", UserInfo: "", Fragment: "" }
        )
            return new Refusal(
                RefusalCode.InputMalformed,
                $"a webhook's URL is https://host/path, without user, password or fragment, and has at most {LongestUrl} characters"
            );
        if (existing.Count >= MostInGrid || existing.Count(other => other.Owner.Caller == command.Owner.Caller) >= MostOfOwner)
            return new Refusal(RefusalCode.WebhookConflict, $"a caller has at most {MostOfOwner} webhooks, and a grid {MostInGrid}");
        return new Webhook
        {
            Id = RandomIds.Next().ToString("N"),
            Name = command.Name,
            Url = url.AbsoluteUri,
            Owner = command.Owner,
            Types = command.Types,
            Account = command.Account,
            Keys = [NewKey()],
            Added = now,
        };
    }

    /// <summary>
    /// Every earlier key signs on during the overlap: after a lost answer, the receiver still has the one before the last.
    /// </summary>
    public static Outcome<Webhook> Rotate(Webhook webhook, TimeSpan overlap, DateTimeOffset now)
    {
        if (overlap < TimeSpan.Zero || overlap > LongestOverlap)
            return new Refusal(RefusalCode.InputMalformed, $"the overlap of two secrets is 0 to {LongestOverlap.Days} days");
        var end = now + overlap;
        ImmutableArray<WebhookKey> keys =
        [
            NewKey(),
            .. webhook.Keys.Select(key => key.Until < end ? key : key with { Until = end }).Where(key => key.Until > now),
        ];
        return keys.Length <= MostKeys
            ? webhook with
            {
                Keys = keys,
            }
            : new Refusal(
                RefusalCode.WebhookConflict,
                $"{MostKeys} secrets sign already: wait until one ends, or rotate without an overlap"
            );
    }

    private static WebhookKey NewKey() => new(RandomNumberGenerator.GetBytes(KeyBytes), Until: null);
}
