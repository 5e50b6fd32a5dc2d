using System.Net;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>More work than the grid gets done.</summary>
public sealed class OverloadTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private readonly Testing.ManualTime _time = new();

    [Theory]
    [InlineData(200)]
    [InlineData(20_000)]
    public void A_flood_keeps_the_grid_busy_nobody_waiting_for_long_and_no_other_caller_out(int limit)
    {
        var (backlog, queue) = (new Backlog(new RelayLimits(), _time), new Queue<(IDisposable Place, int Since)>());
        const int StepsInSecond = 50;
        var (inStep, done, longest) = (limit / StepsInSecond, 0, 0);
        for (var step = 0; step < 10 * StepsInSecond; step++)
        {
            for (var call = 0; call < 4 * inStep; call++)
            {
                if (backlog.Enter("greedy") is { } place)
                    queue.Enqueue((place, step));
            }

            for (var call = 0; call <= inStep / 10; call++)
                queue.Enqueue((Assert.IsAssignableFrom<IDisposable>(backlog.Enter("modest")), step));
            _time.Advance(TimeSpan.FromSeconds(1) / StepsInSecond);
            for (var call = 0; call < inStep && queue.TryDequeue(out var served); call++, done++)
            {
                served.Place.Dispose();
                longest = Math.Max(longest, step - served.Since);
            }
        }

        Assert.Equal(10 * limit, done);
        Assert.InRange(longest, 1, StepsInSecond);

        // Afterwards a burst passes again.
        foreach (var (place, _) in queue)
            place.Dispose();
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.All(Enumerable.Range(0, 1000), _ => Assert.NotNull(backlog.Enter("greedy")));
    }

    [Fact]
    public void Calls_that_hang_at_one_cluster_take_no_places_from_those_to_others()
    {
        var backlog = new Backlog(new RelayLimits(), _time);
        for (var call = 0; call < 3000; call++)
        {
            var place = backlog.Enter("desk");
            Assert.NotNull(place);
            _time.Advance(TimeSpan.FromMilliseconds(10));
            if (call % 10 != 0)
                place.Dispose();
        }
    }

    [Fact]
    public void More_callers_than_there_is_room_for_wait_no_longer_than_few()
    {
        const int InSecond = 200;
        var (backlog, queue) = (new Backlog(new RelayLimits(), _time), new Queue<IDisposable>());
        for (var call = 1; call <= 40 * InSecond; call++)
        {
            if (backlog.Enter($"caller {call % 800}") is { } place)
                queue.Enqueue(place);
            _time.Advance(TimeSpan.FromSeconds(1) / InSecond / 4);
            if (call % 4 == 0)
                queue.Dequeue().Dispose();
            Assert.InRange(queue.Count, 1, InSecond);
        }
    }

    [Fact]
    public async Task Work_that_is_too_much_is_told_when_to_come_back_while_readings_and_others_pass()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            (options.Limits.BacklogRequests, options.Limits.Backlog) = (2, TimeSpan.FromSeconds(0.01))
        );
        TaskCompletionSource arrived = new(),
            release = new();
        var isHeld = true;
        relay.Grid.Before = async (call, _) =>
        {
            if (!isHeld || call.Caller.Identity.Name != "greedy")
                return null;
            arrived.SetResult();
            await release.Task;
            return null;
        };
        using var greedy = relay.Raw(fixture.Authorities.Client("greedy"));
        var calls = new List<Task<HttpResponseMessage>>();
        do
        {
            arrived = new(TaskCreationOptions.RunContinuationsAsynchronously);
            await Task.Delay(10);
            calls.Add(greedy.PostAsync("/v1/clusters/1/sync", null));
        } while (await Task.WhenAny(arrived.Task, calls[^1]) == arrived.Task);

        isHeld = false;
        var refused = await calls[^1];
        Assert.NotNull(refused.Headers.RetryAfter?.Delta);
        await Problems.AssertAsync(refused, HttpStatusCode.ServiceUnavailable, RefusalCode.GridOverloaded);
        Assert.Equal(HttpStatusCode.OK, (await greedy.GetAsync("/v1/clusters/1")).StatusCode);
        Assert.Null(await relay.Connect(fixture.Authorities.Client("modest")).SynchroniseAsync(new ClusterId(1), default).Code());
        release.SetResult();
        Assert.All(await Task.WhenAll(calls[..^1]), answer => Assert.Equal(HttpStatusCode.OK, answer.StatusCode));
    }

    [Fact]
    public async Task A_client_that_was_told_so_sends_no_more_than_the_grid_took_for_as_long_as_it_asked()
    {
        var (restraint, sent) = (new Restraint(_time), new List<TaskCompletionSource<Attempt<int>>>());
        var first = Enumerable.Range(0, 100).Select(_ => AskAsync()).ToList();
        sent[99].SetResult(new(new Refusal(RefusalCode.GridOverloaded, "later"), NothingDone: true, TimeSpan.FromSeconds(1)));
        await first[99];
        Assert.True(await AskAsync() is { NothingDone: true, Outcome.Refusal.Code: RefusalCode.GridOverloaded, RetryAfter: not null });

        sent[0].SetResult(new(1, NothingDone: false, null));
        await first[0];
        _ = Task.WhenAll(AskAsync(), AskAsync());
        Assert.Equal(101, sent.Count);
        _time.Advance(TimeSpan.FromSeconds(1));
        _ = Task.WhenAll(AskAsync(), AskAsync());
        Assert.Equal(103, sent.Count);

        Task<Attempt<int>> AskAsync() =>
            restraint.WithinAsync(() =>
            {
                sent.Add(new());
                return sent[^1].Task;
            });
    }
}
