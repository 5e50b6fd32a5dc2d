using VaultGrid.Grains.Webhooks;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>The bounds of webhooks, their secrets and their retries. Nothing is posted.</summary>
public sealed class WebhookDecisionsTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch;
    private static readonly AddWebhook Command = new("ledger", "https://receiver.test/", new(VaultSite.Caller, null, 0), [], null, "");

    private readonly Webhook _webhook = WebhookDecisions.Add(Command, [], Now).Value;

    [Theory, InlineData("http://receiver.test/"), InlineData("https://user@receiver.test/"), InlineData("https://receiver.test/#part")]
    public void Url_is_plain_https(string url) =>
        Assert.Equal(RefusalCode.InputMalformed, WebhookDecisions.Add(Command with { Url = url }, [], Now).Refusal?.Code);

    [Theory, InlineData(15, 240, true), InlineData(16, 0, false), InlineData(0, 256, false)]
    public void Caller_has_16_webhooks_and_a_grid_256(int own, int others, bool isAdded)
    {
        var foreign = _webhook with { Owner = new("vaultgrid://client/other", null, 0) };
        Webhook[] existing = [.. Enumerable.Repeat(_webhook, own), .. Enumerable.Repeat(foreign, others)];

        Assert.Equal(isAdded, WebhookDecisions.Add(Command, existing, Now).Refusal is null);
    }

    [Theory]
    [InlineData(new[] { 0 }, new int[0])]
    [InlineData(new[] { 1, 7 }, new[] { 7, 1 })]
    [InlineData(new[] { 7, 1 }, new[] { 1, 1 })]
    [InlineData(new[] { 3, 3, 3, 0 }, new int[0])]
    public void Rotation_ends_every_older_secret_within_its_overlap_and_prolongs_none(int[] overlaps, int[] daysLeft)
    {
        var rotated = overlaps.Aggregate(_webhook, (webhook, days) => WebhookDecisions.Rotate(webhook, TimeSpan.FromDays(days), Now).Value);

        Assert.Equal([null, .. daysLeft], rotated.Keys.Select(key => (key.Until - Now)?.Days));
        Assert.NotEqual(_webhook.Keys[0].Bytes.ToArray(), rotated.Keys[0].Bytes.ToArray());
        Assert.NotNull(WebhookDecisions.Rotate(rotated, TimeSpan.FromDays(7, seconds: 1), Now).Refusal);
    }

    [Fact]
    public void Each_delay_is_used_once_and_a_receiver_can_only_lengthen_it_up_to_a_day()
    {
        var (minute, hour) = (TimeSpan.FromMinutes(1), TimeSpan.FromHours(1));
        var schedule = new RetrySchedule(new() { RetryDelays = { minute, hour } });

        Assert.InRange(schedule.After(1, asked: null).GetValueOrDefault(), minute, minute * 1.1);
        Assert.InRange(schedule.After(2, asked: minute).GetValueOrDefault(), hour, hour * 1.1);
        Assert.Equal(hour, schedule.After(1, asked: hour));
        Assert.Equal(24 * hour, schedule.After(1, asked: 25 * hour));
        Assert.Null(schedule.After(3, asked: hour));
    }
}
