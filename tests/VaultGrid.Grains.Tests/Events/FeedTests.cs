using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Events;
using static VaultGrid.Client.EventTypes;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>The events of requests, and who gets which events.</summary>
[Collection(typeof(FeedTurns))]
public sealed class FeedTests(FeedSite feed) : IAsyncDisposable
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => feed.Site;

    public ValueTask DisposeAsync() => feed.RenewIfFailedAsync();

    [Fact, OnLoop]
    public async Task Request_tells_of_each_approval_and_of_the_last_that_it_needs()
    {
        var query = await feed.FromNowAsync();
        var request = await FileAsync(Site.SignRequest());
        foreach (var admin in (int[])[0, 0, 1, 2])
            Assert.Null((await Site.Grid.ApproveAsync(request.Request.Id, Site.Approve(request, admin), Cancellation)).Refusal);
        for (var tried = 0; tried < 2; tried++)
            (await Site.Grid.ExecuteAsync(request.Request.Id, Cancellation)).EnsureDone();

        var events = await ListAsync(Site.Grid, query);
        Assert.Equal(
            [
                (RequestFiled, 0),
                (RequestApproved, 1),
                (RequestApproved, 2),
                (RequestComplete, 2),
                (RequestApproved, 3),
                (RequestExecuted, 3),
            ],
            events.Select(news => (news.Type, news.Data.Request!.Approvals))
        );
        Assert.Equal([1, 1, 0, 1, 1], events.Zip(events.Skip(1), (earlier, later) => later.Version.CompareTo(earlier.Version)));
        Assert.Null(events[^1].Data.Request!.Signature);
    }

    [Fact]
    public async Task Signature_that_comes_with_its_approvals_has_one_event_however_often_it_is_asked_for()
    {
        var query = await feed.FromNowAsync();
        var requests = Enumerable.Range(0, 8).Select(n => Site.SignRequest(n)).ToList();
        await Task.WhenAll(requests.Concat(requests).ToList().Select(async request => (await Site.ExecuteAsync(request)).EnsureDone()));

        var events = await ListAsync(Site.Grid, query);
        Assert.All(events, news => Assert.Equal(RequestExecuted, news.Type));
        Assert.Equal(
            requests.Select(request => request.Id.Value).Order(),
            events.Select(news => news.Data.Request!.RequestId.Value).Order()
        );
    }

    [Fact, OnLoop]
    public async Task Request_that_is_refused_for_good_fails()
    {
        var query = await feed.FromNowAsync();
        Assert.Equal(RefusalCode.PolicyPath, (await Site.ExecuteAsync(Site.SignRequest(path: "m/1'"))).Code());
        var last = (await ListAsync(Site.Grid, query))[^1];
        Assert.Equal((RequestFailed, "refused"), (last.Type, last.Data.Request!.State));
    }

    [Fact, OnLoop]
    public async Task Request_that_nobody_carries_out_expires()
    {
        var request = (await FileAsync(Site.SignRequest())).Request.Id;
        var history = Site.Service<IRequestHistory>();
        var record = await history.FindAsync(request, Cancellation);
        await history.SaveAsync(record with { Report = record.Report! with { Expires = TestClock.Now.AddMinutes(-1) } });

        var query = await feed.FromNowAsync();
        for (var settled = 0; settled < 2; settled++)
            await Site.Grains.GetGrain<IApprovalRequestGrain>(request.ToString()).SettleAsync(Cancellation);
        Assert.Equal(RequestExpired, Assert.Single(await ListAsync(Site.Grid, query)).Type);
    }

    [Fact, OnLoop]
    public async Task Caller_gets_only_the_events_of_its_key_in_full_pages()
    {
        var query = await feed.FromNowAsync() with { Limit = 1 };
        var payouts = await feed.GrantTreasuryAsync("payouts");
        var own = new List<RequestId>();
        for (var n = 0; n < 3; n++)
        {
            await feed.SignOtherAsync();
            await Site.Service<IEventStore>().AppendAsync(NewEvent.AlarmRaised("theirs", 1, TestClock.Now, new("test", "a test")));
            await Site.Service<IEventStore>().AppendAsync(NewEvent.AlarmRaised(null, 1, TestClock.Now, new("test", "a test")));
            own.Add((await Site.DoAsync(Site.SignRequest(n))).RequestId);
        }

        var after = query.After;
        foreach (var request in own)
        {
            var page = (await payouts.Events.ListAsync(query with { After = after }, Cancellation)).Value;
            Assert.Equal(request, Assert.Single(page.Items).Data.Request!.RequestId);
            after = page.Next;
        }

        foreach (var news in await ListAsync(Site.Grid, query with { Limit = 100 }))
        {
            var isOwn = news.Data.Request is { } request && own.Contains(request.RequestId);
            Assert.Equal(
                isOwn ? null : RefusalCode.CallerRefused,
                (await payouts.Events.GetAsync(news.Cursor, Cancellation)).Refusal?.Code
            );
        }

        Assert.Equal(RefusalCode.CallerRefused, (await payouts.Events.ListAsync(query with { Account = "theirs" }, Cancellation)).Code());
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("client/stranger").Events.ListAsync(query, Cancellation)).Code());
    }

    [Fact, OnLoop]
    public async Task Right_that_is_taken_away_during_a_wait_counts_at_once()
    {
        var leaving = await feed.GrantTreasuryAsync("leaving");
        var query = await feed.FromNowAsync() with { Wait = EventQuery.WaitMax };
        Assert.Empty(await ListAsync(leaving, query with { Wait = TimeSpan.Zero }));
        var waiting = leaving.Events.ListAsync(query, Cancellation);

        await feed.GrantTreasuryAsync("coming");
        await Site.DoAsync(Site.SignRequest());
        Assert.Equal(RefusalCode.CallerRefused, (await waiting).Code());
    }

    [Fact]
    public async Task Follower_gets_new_events_from_a_cursor_of_before_a_restart()
    {
        var query = await feed.FromNowAsync();
        await Site.RestartSiloAsync();
        await using var events = Site.Grid.Events.FollowAsync(query, Cancellation).GetAsyncEnumerator(Cancellation);
        for (var n = 0; n < 2; n++)
        {
            var next = events.MoveNextAsync();
            var signed = await Site.DoAsync(Site.SignRequest(n));
            Assert.True(await next);
            Assert.Equal(signed.RequestId, events.Current.Data.Request!.RequestId);
        }
    }

    [Fact, OnLoop]
    public async Task Follower_ends_at_a_cursor_of_another_grid()
    {
        var events = Site.Grid.Events.FollowAsync(new EventQuery { After = "1-0000000000000" }, Cancellation);
        var ended = await Assert.ThrowsAsync<EventFeedException>(async () => await events.FirstAsync(Cancellation));
        Assert.Equal(RefusalCode.CursorUnknown, ended.Refusal.Code);
    }

    [Fact, OnLoop]
    public async Task Misspelt_type_is_refused() =>
        Assert.Equal(
            RefusalCode.InputMalformed,
            (await Site.Grid.Events.ListAsync(new EventQuery { Types = ["deposit.finale"] }, Cancellation)).Code()
        );

    private static async Task<IReadOnlyList<GridEvent>> ListAsync(IVaultGrid grid, EventQuery query) =>
        (await grid.Events.ListAsync(query, Cancellation)).Value.Items;

    private async Task<RequestDocument> FileAsync(Request request)
    {
        var submission = Site.Approved(request).Submission;
        Assert.Null((await Site.Grid.SubmitAsync(submission, Cancellation)).Refusal);
        return RequestDocument.Parse(submission.Request.Span).Value;
    }
}
