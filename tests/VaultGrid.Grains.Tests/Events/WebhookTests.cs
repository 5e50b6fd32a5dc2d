using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using Orleans.Storage;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.Tests.History;
using VaultGrid.Grains.Tests.Wallets;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>From a signature through the feed to a real receiver.</summary>
[Collection(typeof(FeedTurns))]
public sealed class WebhookTests(FeedSite feed) : IAsyncLifetime
{
    private const string Name = "ledger";
    private const int Burst = 20;
    private const int AtOnce = 8;

    private readonly Receiver.Inbox _inbox = feed.Receiver.Open($"inbox-{Guid.NewGuid():N}");

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => feed.Site;

    private IWebhooks Ops => Site.As("client/ops").Webhooks;

    private NewWebhook Ledger =>
        new()
        {
            Name = Name,
            Url = _inbox.Url,
            Types = [EventTypes.RequestExecuted],
        };

    public ValueTask InitializeAsync() => default;

    public async ValueTask DisposeAsync()
    {
        await feed.RenewIfFailedAsync();
        await Ops.RemoveAsync(Name, Cancellation);
    }

    [Fact]
    public async Task Reference_library_verifies_deliveries_before_during_and_after_a_rotation()
    {
        var first = (await Ops.AddAsync(Ledger, Cancellation)).Value.Secret;
        var signed = await SignAsync();
        await _inbox.UntilAsync(1);
        var second = (await Ops.RotateAsync(Name, new(), Cancellation)).Value.Secret;
        await SignAsync();
        await _inbox.UntilAsync(2);
        var third = (await Ops.RotateAsync(Name, new() { OverlapSeconds = 0 }, Cancellation)).Value.Secret;
        await SignAsync();
        var posted = await _inbox.UntilAsync(3);

        var cases = posted.SelectMany(_ => new[] { first, second, third }, (delivery, secret) => (delivery, secret)).ToList();
        bool[] verifies = [true, false, false, true, true, false, false, false, true];
        Assert.Equal(verifies, cases.Select(each => each.delivery.VerifiedBy(each.secret).Refusal is null));

        var input = cases.Select(each => new
        {
            each.secret,
            each.delivery.Id,
            each.delivery.Timestamp,
            each.delivery.Signature,
            each.delivery.Body,
        });
        var run = await Command.RunAsync(
            "node",
            ["webhooks.mjs"],
            Repository.PathOf("tests", "independent"),
            JsonSerializer.SerializeToUtf8Bytes(input, JsonSerializerOptions.Web)
        );
        Assert.True(run.ExitCode == 0, run.Error);
        Assert.Equal(verifies.Select(isGood => isGood ? EventTypes.RequestExecuted : "refused"), run.Output.Trim().Split('\n'));

        var news = posted[0].VerifiedBy(first).Value;
        Assert.Equal((posted[0].Id, signed), (news.Id, news.Data.Request!.RequestId));
        Assert.Null((await StatusAsync()).Secret);
    }

    [Fact]
    public async Task Test_event_is_signed_and_its_failure_is_the_webhooks_problem_until_one_arrives()
    {
        var secret = (await Ops.AddAsync(Ledger with { Types = [EventTypes.DepositLost] }, Cancellation)).Value.Secret;
        _inbox.Answers(500);
        Assert.Equal(500, (await Ops.TestAsync(Name, Cancellation)).Value.Status);
        Assert.True(await StatusAsync() is { Problem: "the receiver answered 500", Pending: 0, Failed: 0 });

        _inbox.Answers(200);
        var tried = (await Ops.TestAsync(Name, Cancellation)).Value;

        var news = (await _inbox.UntilAsync(2))[1].VerifiedBy(secret).Value;
        Assert.Equal((tried.Event, EventTypes.WebhookTest), (news.Id, news.Type));
        Assert.Null((await StatusAsync()).Problem);
    }

    [Fact]
    public async Task Failing_event_is_tried_by_the_schedule_then_given_up_until_it_is_resent()
    {
        _inbox.Answers(500);
        await Ops.AddAsync(Ledger, Cancellation);
        await SignAsync();
        await UntilAsync(webhook => webhook is { Failed: 1, Pending: 0 });
        var tries = await TriesAsync();
        Assert.Equal(
            [(3, 500, false), (2, 500, true), (1, 500, true)],
            tries.Select(tried => (tried.Number, tried.Status ?? 0, tried.Next is not null))
        );

        _inbox.Answers(200);
        await Ops.ResendAsync(Name, new(), Cancellation);
        await UntilAsync(webhook => webhook is { Failed: 0, Pending: 0 });
        await Ops.ResendAsync(Name, new() { Event = tries[0].Event }, Cancellation);
        Assert.All(await _inbox.UntilAsync(5), delivery => Assert.Equal(tries[0].Event, delivery.Id));
        Assert.Equal(RefusalCode.ResourceUnknown, (await Ops.ResendAsync(Name, new() { Event = EventRows.NewId() }, Cancellation)).Code());
    }

    [Fact]
    public async Task Hanging_event_holds_back_no_other_and_survives_its_silo()
    {
        _inbox.Answer = async (_, http) =>
        {
            await Task.Delay(Timeout.Infinite, http.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return 500;
        };
        await Ops.AddAsync(Ledger, Cancellation);
        await SignAsync();
        var hanging = (await _inbox.UntilAsync(1))[0].Id;

        var hang = _inbox.Answer;
        _inbox.Answer = (posted, http) => posted.Id == hanging ? hang(posted, http) : Task.FromResult(200);
        await SignAsync();
        await VaultSite.UntilAsync("the other has arrived", async () => (await TriesAsync()).Any(tried => tried.Problem is null));
        Assert.Equal(1, (await StatusAsync()).Pending);

        await Site.StopSiloAsync();
        var before = _inbox.All.Count;
        _inbox.Answers(200);
        await Site.StartSiloAsync();
        Assert.Equal(hanging, (await _inbox.UntilAsync(before + 1))[^1].Id);
    }

    [Fact]
    public async Task Two_silos_deliver_each_event_once()
    {
        const int Count = 60;
        using var other = ActivatorUtilities.CreateInstance<WebhookDispatcher>(Site.Service<IServiceProvider>());
        await Ops.AddAsync(Ledger with { Types = ["alarm"] }, Cancellation);
        await other.StartAsync(Cancellation);
        for (var n = 0; n < Count; n++)
            await Site.Service<IEventStore>().AppendAsync(NewEvent.AlarmRaised(null, n, DateTimeOffset.UtcNow, new("test", "a test")));

        await _inbox.UntilAsync(Count);
        await UntilAsync(webhook => webhook.Pending == 0);
        await other.StopAsync(Cancellation);
        Assert.Equal((Count, Count), (_inbox.All.Count, _inbox.All.DistinctBy(delivery => delivery.Id).Count()));
    }

    [Fact]
    public async Task Events_behind_hanging_tries_go_back_to_the_queue_and_then_arrive_once()
    {
        var answer = await HangWithBacklogAsync();
        await VaultSite.UntilAsync("other silos can take the rest", async () =>
            await Site.SqlAsync(
                $"SELECT count(*) FROM webhook_delivery WHERE state = 0 AND tries = 0 AND due < {DateTimeOffset.UtcNow.UtcTicks}"
            )
                is (long)(Burst - AtOnce)
        );
        Assert.Equal(Burst + AtOnce, _inbox.All.Count);

        answer.SetResult(200);
        await UntilAsync(webhook => webhook.Pending == 0);
        Assert.Equal((2 * Burst, 2 * Burst), (_inbox.All.Count, _inbox.All.DistinctBy(delivery => delivery.Id).Count()));
    }

    [Fact]
    public async Task Gone_stops_the_events_that_wait_for_their_turn()
    {
        (await HangWithBacklogAsync()).SetResult(410);
        await VaultSite.UntilAsync("the silo holds none", async () =>
            await Site.SqlAsync($"SELECT count(*) FROM webhook_delivery WHERE tries = 0 AND due >= {DateTimeOffset.UtcNow.UtcTicks}") is 0L
        );
        Assert.Equal(Burst + AtOnce, _inbox.All.Count);
    }

    [Fact]
    public async Task Page_is_not_taken_after_its_webhook_changed_or_a_failover_lost_its_events()
    {
        var (webhook, from, _, _) = await UntouchedBurstAsync();
        var queue = Site.Service<DeliveryQueue>();
        var to = FeedCursor.From((await feed.FromNowAsync()).After!).Value;

        Assert.False(await queue.AddAsync(webhook with { Version = webhook.Version - 1 }, from, to.ToString(), []));
        Assert.False(await queue.AddAsync(webhook, from, (to with { Mark = to.Mark ^ 1 }).ToString(), []));
        Assert.True(await queue.AddAsync(webhook, from, to.ToString(), []));
        Assert.False(await queue.AddAsync(webhook, from, to.ToString(), []));
    }

    [Fact]
    public async Task Page_is_not_posted_if_its_webhook_is_recalled_while_it_is_being_taken()
    {
        var work = await UntouchedBurstAsync();
        var (store, seal, time) = (Site.Service<WebhookStore>(), Site.Service<WebhookSeal>(), TimeProvider.System);
        var tables = new FailingTables(new PostgresTables(Site.Service<NpgsqlDataSource>()));
        var queue = new DeliveryQueue(tables, Site.Service<IGrainStorageSerializer>());
        var desk = ActivatorUtilities.CreateInstance<WebhookDesk>(Site.Service<IServiceProvider>(), queue);
        using var worker = new WebhookWorker(store, desk, new(Site.Service<DeliveryQueue>(), time), seal, time, NullLogger.Instance);
        tables.BeforeWrite = () => Task.Run(worker.Recall, Cancellation);

        worker.Start(work, () => { }, Cancellation);
        await worker.WaitUntilIdleAsync();

        Assert.Empty(_inbox.All);
        Assert.Equal(Burst, (await StatusAsync()).Pending);
    }

    [Fact]
    public async Task Cursor_that_a_failover_lost_together_with_its_event_is_no_gap()
    {
        await Ops.AddAsync(Ledger, Cancellation);
        var readBefore = await WorkAsync() with { Reached = new FeedCursor(999_999, 1).ToString() };

        await Site.Service<WebhookDesk>().CollectAsync(readBefore, AtOnce, Cancellation);

        Assert.Null((await WorkAsync()).Webhook.Disabled);
    }

    [Fact]
    public async Task Event_in_hand_is_not_sent_to_an_owner_who_no_longer_sees_it()
    {
        await (await feed.GrantTreasuryAsync("payouts")).Webhooks.AddAsync(Ledger, Cancellation);
        var query = await feed.FromNowAsync() with { Types = Ledger.Types };
        await feed.SignOtherAsync();
        var news = (await Site.Grid.Events.ListAsync(query, Cancellation)).Value.Items[0];
        var webhook = (await Site.Service<WebhookStore>().FindAsync(Name, Cancellation))!;
        var taken = new Delivery(webhook.Id, 1, news.Cursor, news.Id, news.Type, Tries: 0, Due: default) { News = news };

        var tried = await Site.Service<WebhookDesk>().TryAsync(webhook, [], taken, Cancellation);

        Assert.StartsWith("not sent", tried?.Result.Problem, StringComparison.Ordinal);
        Assert.Empty(_inbox.All);
    }

    [Fact]
    public async Task Redirect_is_not_followed()
    {
        var elsewhere = feed.Receiver.Open("elsewhere");
        _inbox.Answer = (_, http) =>
        {
            http.Response.Headers.Location = elsewhere.Url;
            return Task.FromResult(307);
        };
        await Ops.AddAsync(Ledger, Cancellation);
        await SignAsync();

        // On a busy machine a try may end without an answer.
        await VaultSite.UntilAsync("a try is answered", async () => (await TriesAsync()).Any(tried => tried.Status is not null));
        Assert.Equal([307], (await TriesAsync()).Select(tried => tried.Status).OfType<int>().Distinct());
        Assert.Empty(elsewhere.All);
    }

    [Fact]
    public async Task Retry_waits_as_long_as_the_receiver_asks()
    {
        _inbox.Answer = (_, http) =>
        {
            http.Response.Headers.RetryAfter = "3600";
            return Task.FromResult(429);
        };
        await Ops.AddAsync(Ledger, Cancellation);
        await SignAsync();
        await VaultSite.UntilAsync("a try has ended", async () => (await TriesAsync()).Count > 0);
        var tried = Assert.Single(await TriesAsync());
        Assert.InRange((tried.Next!.Value - tried.Started).TotalMinutes, 60, 62);
    }

    [Fact]
    public async Task Gone_disables_with_an_alarm_and_nothing_is_lost_until_it_is_enabled()
    {
        var alarms = await feed.FromNowAsync() with { Types = ["alarm"] };
        _inbox.Answers(410);
        await Ops.AddAsync(Ledger, Cancellation);
        await SignAsync();
        await UntilAsync(webhook => webhook.State == WebhookStates.Disabled);
        Assert.Equal("webhook", Assert.Single((await Site.Grid.Events.ListAsync(alarms, Cancellation)).Value.Items).Data.Alarm!.Kind);
        await VaultSite.UntilAsync("monitoring knows", () => Task.FromResult(DisabledInMetric() == 1));

        await SignAsync();
        _inbox.Answers(200);
        await Ops.EnableAsync(Name, Cancellation);
        await VaultSite.UntilAsync("monitoring is quiet", () => Task.FromResult(DisabledInMetric() == 0));
        Assert.Equal(2, (await _inbox.UntilAsync(3)).Skip(1).DistinctBy(delivery => delivery.Id).Count());
        Assert.Equal(EventTypes.AlarmCleared, (await Site.Grid.Events.ListAsync(alarms, Cancellation)).Value.Items[^1].Type);
    }

    [Fact]
    public async Task Webhook_whose_events_were_removed_is_disabled_and_then_goes_on()
    {
        await Ops.AddAsync(Ledger, Cancellation);
        await Site.SqlAsync("UPDATE webhook SET version = 0, reached = '0-0000000000000'");
        await UntilAsync(webhook => webhook.State == WebhookStates.Disabled);
        await VaultSite.UntilAsync("it has a new cursor", async () =>
            await Site.SqlAsync("SELECT reached FROM webhook") is not "0-0000000000000"
        );

        var secret = (await Ops.RotateAsync(Name, new(), Cancellation)).Value.Secret;
        await Ops.EnableAsync(Name, Cancellation);
        var signed = await SignAsync();
        await VaultSite.UntilAsync("a new event arrives", () =>
            Task.FromResult(_inbox.All.Any(posted => posted.VerifiedBy(secret).Value.Data.Request!.RequestId == signed))
        );
    }

    [Fact]
    public async Task Webhook_gets_what_its_owner_may_see_at_each_delivery()
    {
        var payouts = (await feed.GrantTreasuryAsync("payouts")).Webhooks;
        var secret = (await payouts.AddAsync(Ledger, Cancellation)).Value.Secret;
        await feed.SignOtherAsync();
        var own = await SignAsync();
        var posted = (await _inbox.UntilAsync(1))[0];
        await UntilAsync(webhook => webhook.Pending == 0);
        Assert.Equal(own, posted.VerifiedBy(secret).Value.Data.Request!.RequestId);

        await feed.GrantTreasuryAsync("another");
        await SignAsync();
        await Ops.ResendAsync(Name, new() { Event = posted.Id }, Cancellation);
        await UntilAsync(webhook => webhook is { State: WebhookStates.Paused, Pending: 0 });
        Assert.StartsWith("not sent", (await TriesAsync())[0].Problem, StringComparison.Ordinal);

        // The event has had all its retries, in which the rights might have come back.
        Assert.Equal(3, (await TriesAsync()).Count(tried => tried.Problem is not null));
        Assert.Single(_inbox.All);

        await feed.GrantTreasuryAsync("payouts");
        await _inbox.UntilAsync(2);
        await UntilAsync(webhook => webhook.State == WebhookStates.Active);
    }

    [Fact]
    public async Task Webhook_is_managed_by_its_owner_and_by_operators_who_get_no_secret()
    {
        await Site.ChangeRightsAsync(
            "grant requester to client/payouts on key 1/treasury",
            "grant desk to client/rival on cluster 1",
            "grant see to client/viewer on grid"
        );
        var (owner, rival) = (Site.As("client/payouts").Webhooks, Site.As("client/rival").Webhooks);
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("client/viewer").Webhooks.AddAsync(Ledger, Cancellation)).Code());
        Assert.Equal(RefusalCode.CallerRefused, (await owner.AddAsync(Ledger with { Account = "theirs" }, Cancellation)).Code());
        Assert.Null((await owner.AddAsync(Ledger, Cancellation)).Refusal);
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("client/viewer").Webhooks.TestAsync(Name, Cancellation)).Code());
        Assert.Equal(RefusalCode.WebhookConflict, (await rival.AddAsync(Ledger, Cancellation)).Code());

        Assert.Empty((await rival.ListAsync(Cancellation)).Value.Items);
        RefusalCode[] refused =
        [
            (await rival.GetAsync(Name, Cancellation)).Code(),
            (await rival.ListTriesAsync(Name, new(), Cancellation)).Code(),
            (await rival.ResendAsync(Name, new(), Cancellation)).Code(),
            (await rival.TestAsync(Name, Cancellation)).Code(),
            (await rival.EnableAsync(Name, Cancellation)).Code(),
            (await rival.RemoveAsync(Name, Cancellation)).Code(),
            (await rival.RotateAsync(Name, new(), Cancellation)).Code(),
            (await Ops.RotateAsync(Name, new(), Cancellation)).Code(),
        ];
        Assert.All(refused, code => Assert.Equal(RefusalCode.ResourceUnknown, code));

        Assert.Null(Assert.Single((await Ops.ListAsync(Cancellation)).Value.Items).Secret);
        Assert.Null((await Ops.RemoveAsync(Name, Cancellation)).Refusal);
        Assert.Empty((await owner.ListAsync(Cancellation)).Value.Items);
    }

    [Fact]
    public async Task Malformed_webhook_is_refused()
    {
        NewWebhook[] malformed =
        [
            Ledger with
            {
                Url = _inbox.Url.Replace("https:", "http:", StringComparison.Ordinal),
            },
            Ledger with
            {
                Url = _inbox.Url.Replace("//", "//user:password@", StringComparison.Ordinal),
            },
            Ledger with
            {
                Url = "/events",
            },
            Ledger with
            {
                Name = "My hook",
            },
            Ledger with
            {
                Types = ["deposits"],
            },
        ];
        foreach (var webhook in malformed)
            Assert.Equal(RefusalCode.InputMalformed, (await Ops.AddAsync(webhook, Cancellation)).Code());
        Assert.Equal(RefusalCode.CursorUnknown, (await Ops.AddAsync(Ledger with { After = "999999-0000000000000" }, Cancellation)).Code());
    }

    [Fact]
    public async Task Old_tries_and_ended_deliveries_are_removed()
    {
        await Ops.AddAsync(Ledger, Cancellation);
        await SignAsync();
        await VaultSite.UntilAsync("a try has ended", async () => (await TriesAsync()).Count > 0);
        await Site.Service<DeliveryQueue>().RemoveAsync(DateTimeOffset.UtcNow.AddHours(-1), Cancellation);
        Assert.Single(await TriesAsync());

        await Site.Service<DeliveryQueue>().RemoveAsync(DateTimeOffset.UtcNow.AddHours(1), Cancellation);
        Assert.Empty(await TriesAsync());
        Assert.Equal(0L, await Site.SqlAsync("SELECT count(*) FROM webhook_delivery"));
    }

    [Fact]
    public async Task Notice_says_what_waits_for_whom_and_holds_nothing_unseen()
    {
        var secret = (await Ops.AddAsync(Ledger with { Types = [EventTypes.RequestApproved] }, Cancellation)).Value.Secret;
        var written = Encoding.UTF8.GetString(RequestDocument.Of(Site.SignRequest() with { Purpose = "<b>@here</b> HIDDEN" }).Utf8.Span);
        var request = RequestDocument.Parse(Encoding.UTF8.GetBytes(written.Replace("HIDDEN", "\u3164", StringComparison.Ordinal))).Value;
        var client = Site.As("client/ops");
        Assert.Null((await client.SubmitAsync(new(request.Utf8), Cancellation)).Refusal);
        Assert.Null((await client.ApproveAsync(request.Request.Id, Site.Approve(request, 1), Cancellation)).Refusal);

        var notice = (await _inbox.UntilAsync(1))[0].VerifiedBy(secret).Value.Data.Notice!;

        Assert.Contains("treasury", notice.UnverifiedSummary, StringComparison.Ordinal);
        Assert.Equal(("<b>@here</b> \uFFFD", request.Request.Expires, 1), (notice.Purpose, notice.Expires, notice.Missing));
        Assert.Equal(["admin/2"], notice.Approved!.Select(admin => admin.Label));
        Assert.Equal(["admin/1", "admin/3"], notice.WaitsFor!.Select(admin => admin.Label));
        Assert.Equal($"https://vault.example/console/#/request/{request.Request.Id}", notice.Link);
    }

    // The receiver is quick at first, so the silo takes more of the second burst than it can start.
    private async Task<TaskCompletionSource<int>> HangWithBacklogAsync()
    {
        await Ops.AddAsync(Ledger with { Types = ["alarm"] }, Cancellation);
        await RaiseBurstAsync();
        await _inbox.UntilAsync(Burst);
        var answer = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        _inbox.Answer = (_, http) => answer.Task.WaitAsync(http.RequestAborted);
        await RaiseBurstAsync();
        await _inbox.UntilAsync(Burst + AtOnce);
        return answer;
    }

    // The webhook is disabled, so that the silo's own worker leaves it alone.
    private async Task<WebhookWork> UntouchedBurstAsync()
    {
        await Ops.AddAsync(Ledger with { Types = ["alarm"] }, Cancellation);
        var webhook = (await WorkAsync()).Webhook;
        Assert.True(await Site.Service<WebhookStore>().SaveAsync(webhook with { Disabled = "a test", Version = webhook.Version + 1 }));
        await RaiseBurstAsync();
        return await WorkAsync();
    }

    private async Task<WebhookWork> WorkAsync() =>
        Assert.Single(await Site.Service<WebhookStore>().ListWorkAsync(DateTimeOffset.UtcNow, Cancellation));

    private Task RaiseBurstAsync()
    {
        var alarm = NewEvent.AlarmRaised(null, 1, DateTimeOffset.UtcNow, new("test", "a test"));
        var rows = Enumerable.Range(0, Burst).Select(_ => EventRows.Insert(alarm, Site.Service<IGrainStorageSerializer>()));
        return new PostgresTables(Site.Service<NpgsqlDataSource>()).WriteAsync([.. rows], Cancellation);
    }

    private int DisabledInMetric() => Site.Gauge("vaultgrid.webhooks.disabled").Values.Sum();

    private async Task<RequestId> SignAsync() => (await Site.DoAsync(Site.SignRequest())).RequestId;

    private async Task<WebhookStatus> StatusAsync() => (await Ops.GetAsync(Name, Cancellation)).Value;

    private async Task<IReadOnlyList<WebhookTry>> TriesAsync() => (await Ops.ListTriesAsync(Name, new(), Cancellation)).Value.Items;

    private Task UntilAsync(Func<WebhookStatus, bool> isSo) =>
        VaultSite.UntilAsync("the webhook's status", async () => isSo(await StatusAsync()));
}
