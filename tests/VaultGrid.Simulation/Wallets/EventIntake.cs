using System.Net;

namespace VaultGrid.Simulation;

/// <summary>Brings events to the <see cref="Books"/>: from the feed, or as a webhook's receiver.</summary>
internal sealed class EventIntake
{
    private const string Webhook = "books";
    private const int Retries = 20;

    private static readonly string[] Types = ["deposit", EventTypes.PaymentFinal, EventTypes.PaymentDropped, EventTypes.PaymentCancelled];

    private readonly Desk _desk;
    private readonly Books _books;
    private WebhookVerifier? _verifier;
    private string? _cursor;
    private bool _hasGap;

    public EventIntake(Desk desk, Books books)
    {
        (_desk, _books) = (desk, books);
        if (!HasWebhook)
            return;
        WebhookWire.Attach(desk.World, desk.Estate.Home, Receive);

        // The default pauses are hours, in which the judge would wait.
        for (var retry = 0; retry < Retries; retry++)
            desk.Estate.Home.Settings[$"VaultGrid:Webhooks:RetryDelays:{retry}"] = TimeSpan.FromSeconds(5 + (10 * retry)).ToString();
    }

    public bool IsAway { get; set; }

    private bool HasWebhook => _desk.Setup.Has(Feature.Webhook);

    public async Task PollAsync()
    {
        while (!HasWebhook)
        {
            await _desk.World.SleepAsync(6);
            _ = await ReadFeedAsync().WhyNot();
        }
    }

    /// <summary>Adds the webhook where the database lacks it. What came before that is read from the feed.</summary>
    public async Task SubscribeAsync()
    {
        if (!HasWebhook)
            return;
        var webhooks = _desk.Grid.Webhooks;
        if ((await webhooks.ListAsync(default).OrSetback()).Items is [])
        {
            (_verifier, _hasGap) = (null, true);
            Trust(
                await webhooks
                    .AddAsync(
                        new()
                        {
                            Name = Webhook,
                            Url = WebhookWire.Url,
                            Types = Types,
                        },
                        default
                    )
                    .OrSetback()
            );
        }

        if (_verifier is null)
            Trust(await webhooks.RotateAsync(Webhook, new(), default).OrSetback());
        if (_hasGap)
            await ReadFeedAsync();
        _hasGap = false;

        void Trust(WebhookStatus webhook) => _verifier = new WebhookVerifier(webhook.Secret!) { Time = _desk.World.Clock };
    }

    public Task AskForBacklogAsync() => _desk.Grid.Webhooks.ResendAsync(Webhook, new(), default).OrSetback();

    private async Task ReadFeedAsync()
    {
        var asked = _desk.Grid.Events.ListAsync(new EventQuery { After = _cursor, Types = Types }, default);
        if ((await asked).Refusal?.Code == RefusalCode.CursorUnknown)
            _cursor = null;
        var page = await asked.OrSetback();
        foreach (var news in page.Items)
            _books.Handle(news);
        _cursor = page.Next;
        if (page.More)
            await ReadFeedAsync();
    }

    private HttpStatusCode Receive(HttpRequestMessage request, byte[] body)
    {
        _desk.World.Reach(Mark.WebhookMissed, IsAway);
        if (IsAway || _verifier is null)
            return HttpStatusCode.ServiceUnavailable;
        if (_verifier.Verify(Header("id"), Header("timestamp"), Header("signature"), body).Is(out var news, out var forged))
        {
            _books.Handle(news);
            return HttpStatusCode.NoContent;
        }

        // A database that goes back brings an earlier secret with it.
        if (!_desk.Estate.HasForgotten)
            _desk.World.Break(Promise.BooksAreTrue, forged.Detail);
        _verifier = null;
        return HttpStatusCode.BadRequest;

        string Header(string name) => request.Headers.GetValues($"webhook-{name}").Single();
    }
}
