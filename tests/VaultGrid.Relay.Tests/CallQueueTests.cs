namespace VaultGrid.Relay.Tests;

public sealed class CallQueueTests
{
    private static readonly Attempt<int> TurnedAway = new(new Refusal(RefusalCode.CallerRate, "too many"), NothingDone: true, null);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_burst_passes_a_relay_that_takes_fewer_calls_than_the_queue_lets_through()
    {
        var queue = new CallQueue(TimeSpan.FromMinutes(2), TimeProvider.System);
        using var relay = new SemaphoreSlim(16);

        var answers = await Task.WhenAll(
            Enumerable.Range(0, 300).Select(number => queue.InTurnAsync(() => CallAsync(number), Cancellation))
        );

        Assert.Equal(Enumerable.Range(0, 300), answers.Select(answer => answer.Value));

        async Task<Attempt<int>> CallAsync(int number)
        {
            if (!await relay.WaitAsync(0, Cancellation))
                return TurnedAway;
            await Task.Delay(1, Cancellation);
            relay.Release();
            return new(number, NothingDone: false, null);
        }
    }

    [Fact]
    public async Task A_call_ends_with_its_time_whether_it_has_no_turn_or_is_turned_away()
    {
        var (queue, held) = (new CallQueue(TimeSpan.FromMilliseconds(50), TimeProvider.System), new TaskCompletionSource<Attempt<int>>());
        var calls = Enumerable.Range(0, 65).Select(_ => queue.InTurnAsync(() => held.Task, Cancellation)).ToList();

        Assert.Equal(RefusalCode.GridOverloaded, (await calls[^1]).Refusal?.Code);
        held.SetResult(TurnedAway);
        Assert.All(await Task.WhenAll(calls[..^1]), outcome => Assert.Equal(RefusalCode.CallerRate, outcome.Refusal?.Code));
    }
}
