using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>Single posts to the site's own receiver.</summary>
[Collection(typeof(FeedTurns))]
public sealed class WebhookSenderTests(FeedSite feed)
{
    private readonly Receiver.Inbox _inbox = feed.Receiver.Open($"inbox-{Guid.NewGuid():N}");

    [Theory, InlineData(200, true), InlineData(299, true), InlineData(300, false), InlineData(404, false), InlineData(500, false)]
    public async Task Only_a_status_of_2xx_is_an_arrival(int status, bool hasArrived)
    {
        _inbox.Answers(status);

        var result = await PostAsync(new WebhookKey(new byte[32], Until: null));

        Assert.Equal(hasArrived, result.Problem is null);
    }

    [Theory, InlineData(60, 2), InlineData(-1, 1)]
    public async Task Secret_signs_until_its_end(int minutesLeft, int signatures)
    {
        await PostAsync(new(new byte[32], Until: null), new(new byte[24], TestClock.Now.AddMinutes(minutesLeft)));

        Assert.Equal(signatures, _inbox.All.Last().Signature.Split(' ').Length);
    }

    // On a busy machine a try may end without an answer.
    private Task<PostResult> PostAsync(params WebhookKey[] keys)
    {
        var webhook = new Webhook
        {
            Id = "1",
            Name = "ledger",
            Url = _inbox.Url,
            Owner = new(VaultSite.Caller, null, 0),
            Keys = [.. keys],
            Added = default,
        };
        var news = Filled.Sparse<GridEvent>() with { Id = "evt_1" };
        return Wait.ForAsync("the receiver's answer", async () =>
        {
            var result = await feed.Site.Service<WebhookSender>().PostAsync(webhook, news, VaultSite.Cancellation);
            return result.Status is null ? null : result;
        });
    }
}
