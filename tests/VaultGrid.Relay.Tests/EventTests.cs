using System.Net;
using System.Text.Json;
using System.Threading.Channels;
using Grpc.Core;
using VaultGrid.Client.Json;
using VaultGrid.Relay.Tests.Grid;
using Proto = VaultGrid.Rpc.V1;

namespace VaultGrid.Relay.Tests;

/// <summary>Events and webhooks through relays: by REST with waiting, and as a gRPC stream.</summary>
[Long]
public sealed class EventTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private static readonly EventPage Page = Filled.Of<EventPage>() with { Next = "7-a" };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_call_and_its_answer_arrive_whole_through_two_relays()
    {
        await using var edge = await TestRelay.StartAsync(fixture.Authorities, upstream: fixture.Relay.Address, name: "edge");
        var client = edge.Connect(fixture.Authorities.Client("backend"));
        foreach (var (type, target) in ((Type, object)[])[(typeof(IEventFeed), client.Events), (typeof(IWebhooks), client.Webhooks)])
        {
            foreach (var method in type.GetMethods())
            {
                fixture.Relay.Grid.Calls.Clear();
                object[] arguments = [.. method.GetParameters()[..^1].Select(parameter => Argument(parameter.ParameterType))];
                object answer = (await (dynamic)method.Invoke(target, [.. arguments, Cancellation])!).Value;

                var call = Assert.Single(fixture.Relay.Grid.Calls);
                Assert.Equal((method.Name, "vaultgrid://client/backend"), (call.Method, call.Caller.Identity.Uri));
                Same.Assert(arguments, call.Arguments);
                Same.Assert(FilledOf(answer.GetType()), answer);
            }
        }
    }

    [Theory]
    [InlineData("26")]
    [InlineData("-1")]
    [InlineData("1.5")]
    public async Task Wait_outside_its_range_is_refused(string wait)
    {
        using var http = fixture.Relay.Raw(fixture.Authorities.Client("backend"));
        using var response = await http.GetAsync(new Uri(fixture.Relay.Address, $"v1/events?wait={wait}"), Cancellation);
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    [Fact]
    public async Task Wait_is_cut_to_the_relays_time_limit()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            options.Limits.RequestTimeout = TimeSpan.FromSeconds(20)
        );
        await relay
            .Connect(fixture.Authorities.Client("backend"))
            .Events.ListAsync(new EventQuery { Wait = EventQuery.WaitMax }, Cancellation);
        Assert.Equal(TimeSpan.FromSeconds(15), Queries(relay)[0].Wait);
    }

    [Fact]
    public async Task Follower_resumes_at_its_cursor_after_an_outage()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        var answers = Script(relay);
        Refusal away = new(RefusalCode.GridUnavailable, "a silo is away");
        foreach (var answer in (Refusal?[])[null, away, away, null, new(RefusalCode.CursorExpired, "too old")])
            answers.TryWrite(answer);

        var (feed, count) = (relay.Connect(fixture.Authorities.Client("backend")).Events, 0);
        var ended = await Assert.ThrowsAsync<EventFeedException>(async () =>
        {
            await foreach (var _ in feed.FollowAsync(new EventQuery { After = EventQuery.Now }, Cancellation))
                count++;
        });
        Assert.Equal((RefusalCode.CursorExpired, 2 * Page.Items.Count), (ended.Refusal.Code, count));
        Assert.Equal(["now", "7-a", "7-a", "7-a", "7-a"], Queries(relay).Select(query => query.After));
    }

    [Fact]
    public async Task Stream_sends_each_page_as_it_comes_and_ends_with_a_refusal()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        var answers = Script(relay);
        using var grpc = new GrpcCaller(relay, fixture.Authorities.Client("backend"));
        using var call = grpc.FollowEvents(
            new Proto.FollowEventsRequest
            {
                After = "3-c",
                Type = "payment,alarm",
                Account = "treasury",
            }
        );
        for (var page = 0; page < 2; page++)
        {
            answers.TryWrite(null);
            Assert.True(await call.ResponseStream.MoveNext(Cancellation));
            var (sent, got) = (Page.Items[0], call.ResponseStream.Current.Items[0]);
            Assert.Equal(
                (sent.Id, sent.Type, sent.Cursor, sent.Version, sent.Account),
                (got.Id, got.Type, got.Cursor, got.Version, got.Account)
            );
            Assert.Equal((sent.Timestamp, Page.Next), (got.Timestamp.ToDateTimeOffset(), call.ResponseStream.Current.Next));
            Same.Assert(sent.Data, JsonSerializer.Deserialize(got.Data, VaultGridJson.Answers.EventData));
        }

        answers.TryWrite(new Refusal(RefusalCode.CursorUnknown, "restored"));
        await GrpcCaller.AssertRefusedAsync(
            call.ResponseStream.MoveNext(Cancellation),
            StatusCode.FailedPrecondition,
            RefusalCode.CursorUnknown
        );
        Assert.Equal([("3-c", 0), ("7-a", 20), ("7-a", 20)], Queries(relay).Select(query => (query.After!, query.Wait.Seconds)));
        Assert.All(Queries(relay), query => Assert.Equal(("treasury", 2), (query.Account, query.Types!.Count)));
    }

    [Fact]
    public async Task Stream_ends_when_its_callers_certificate_is_revoked()
    {
        using var authorities = new TestAuthorities();
        await using var relay = await TestRelay.StartAsync(authorities);
        var (answers, issued) = (Script(relay), authorities.Client("leaving"));
        using var grpc = new GrpcCaller(relay, issued);
        using var call = grpc.FollowEvents(new());
        answers.TryWrite(null);
        Assert.True(await call.ResponseStream.MoveNext(Cancellation));

        authorities.Revoke(issued);
        relay.Services.GetRequiredService<AuthorityIntake>().Take(new AuthorityFile(relay.Grid.Authorities = authorities.BundlePem));
        answers.TryWrite(null);
        await GrpcCaller.AssertRefusedAsync(
            call.ResponseStream.MoveNext(Cancellation),
            StatusCode.Unauthenticated,
            RefusalCode.CallerUnauthenticated
        );
    }

    [Fact]
    public async Task Stopping_relay_sends_those_who_wait_elsewhere()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        Script(relay).TryWrite(null);
        using var grpc = new GrpcCaller(relay, fixture.Authorities.Client("backend"));
        using var call = grpc.FollowEvents(new());
        Assert.True(await call.ResponseStream.MoveNext(Cancellation));

        await relay.StopAsync(Cancellation);
        await GrpcCaller.AssertRefusedAsync(
            call.ResponseStream.MoveNext(Cancellation),
            StatusCode.Unavailable,
            RefusalCode.GridUnavailable
        );
    }

    // Each read of the feed waits for its line of the script: a refusal, or null for the page.
    private static ChannelWriter<Refusal?> Script(TestRelay relay)
    {
        var lines = System.Threading.Channels.Channel.CreateUnbounded<Refusal?>();
        relay.Grid.Prepared = [Page];
        relay.Grid.Before = async (call, cancel) => call.Arguments is [EventQuery] ? await lines.Reader.ReadAsync(cancel) : null;
        return lines.Writer;
    }

    private static List<EventQuery> Queries(TestRelay relay) =>
        [.. relay.Grid.Calls.SelectMany(call => call.Arguments).OfType<EventQuery>()];

    private static object Argument(Type type) =>
        type == typeof(string) ? "17-name"
        : type == typeof(PageQuery) ? new PageQuery { After = "5", Limit = 17 }
        : type == typeof(EventQuery)
            ? new EventQuery
            {
                After = "5-a",
                Limit = 17,
                Wait = EventQuery.WaitMax,
                Types = ["deposit.final", "payment"],
                Account = "treasury",
            }
        : FilledOf(type);

    private static object FilledOf(Type type) => typeof(Filled).GetMethod(nameof(Filled.Of))!.MakeGenericMethod(type).Invoke(null, [])!;
}
