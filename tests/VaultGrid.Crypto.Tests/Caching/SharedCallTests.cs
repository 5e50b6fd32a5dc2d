namespace VaultGrid.Crypto.Tests;

public sealed class SharedCallTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly ManualTime _time = new();
    private readonly SharedCall<int> _shared = new();
    private readonly TaskCompletionSource<int> _slow = new();
    private int _calls;

    [Fact]
    public async Task InFlight_shares_a_running_call_and_never_a_finished_one()
    {
        Assert.Equal(1, await _shared.RunAsync(CountAsync, Freshness.InFlight));
        await Assert.ThrowsAsync<IOException>(() => _shared.RunAsync(FailAsync, Freshness.InFlight));
        var first = _shared.RunAsync(() => _slow.Task, Freshness.InFlight);
        var second = _shared.RunAsync(CountAsync, Freshness.InFlight);
        Assert.Equal(1, _calls);
        _slow.SetResult(9);
        Assert.Equal((9, 9), (await first, await second));
        Assert.Equal(2, await _shared.RunAsync(CountAsync, Freshness.InFlight));
    }

    [Fact]
    public async Task StartedAfterNow_waits_for_the_running_call_and_shares_the_next()
    {
        var running = _shared.RunAsync(() => _slow.Task, Freshness.StartedAfterNow);
        await Wait.UntilAsync("the first call starts", () => _shared.Latest is not null);
        var first = _shared.RunAsync(CountAsync, Freshness.StartedAfterNow);
        var second = _shared.RunAsync(CountAsync, Freshness.StartedAfterNow);
        Assert.Equal(0, _calls);

        _slow.SetException(new IOException());
        await Assert.ThrowsAsync<IOException>(() => running);
        Assert.Equal((1, 1), (await first, await second));
        Assert.Equal(2, await _shared.RunAsync(CountAsync, Freshness.StartedAfterNow));
    }

    [Fact]
    public async Task StartedAfterNow_shows_each_thread_its_own_write_and_never_overlaps_calls()
    {
        var (version, running) = (0, 0);
        await Parallel.ForAsync(0, 2000, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (_, _) =>
        {
            var written = Interlocked.Increment(ref version);
            Assert.InRange(await _shared.RunAsync(ReadAsync, Freshness.StartedAfterNow), written, int.MaxValue);
        });

        async Task<int> ReadAsync()
        {
            Assert.Equal(1, Interlocked.Increment(ref running));
            var read = Volatile.Read(ref version);
            await Task.Yield();
            Interlocked.Decrement(ref running);
            return read;
        }
    }

    [Fact]
    public async Task NoOlderThan_reuses_a_result_until_it_reaches_that_age()
    {
        var freshness = Freshness.NoOlderThan(2 * Second, _time);
        Assert.Equal(1, await _shared.RunAsync(CountAsync, freshness));
        _time.Advance(Second);
        Assert.Equal(1, await _shared.RunAsync(CountAsync, freshness));
        _time.Advance(Second);
        Assert.Equal(2, await _shared.RunAsync(CountAsync, freshness));
    }

    [Fact]
    public async Task NoOlderThan_joins_a_slow_call_but_counts_its_age_from_its_start()
    {
        var freshness = Freshness.NoOlderThan(Second, _time);
        _ = _shared.RunAsync(() => _slow.Task, freshness);
        _time.Advance(2 * Second);
        var joined = _shared.RunAsync(CountAsync, freshness);
        _slow.SetResult(9);
        Assert.Equal(9, await joined);
        Assert.Equal(1, await _shared.RunAsync(CountAsync, freshness));
    }

    [Fact]
    public async Task NoOlderThanUnderLoad_shares_from_the_fourth_caller_of_a_period()
    {
        Assert.Equal<int[]>([1, 2, 3, 3, 3], await BurstAsync());
        _time.Advance(Second);
        Assert.Equal<int[]>([4, 5, 6, 6, 6], await BurstAsync());

        Task<int[]> BurstAsync() =>
            Task.WhenAll(Enumerable.Range(0, 5).Select(_ => _shared.RunAsync(CountAsync, Freshness.NoOlderThanUnderLoad(Second, _time))));
    }

    [Fact]
    public async Task StartedSince_neither_joins_nor_waits_for_an_older_call()
    {
        _ = _shared.RunAsync(() => _slow.Task, Freshness.StartedSince(_time.GetTimestamp(), _time));
        _time.Advance(Second);
        var freshness = Freshness.StartedSince(_time.GetTimestamp(), _time);
        _ = _shared.RunAsync(CountAsync, freshness);
        Assert.Equal(1, _calls);
        _time.Advance(Second);
        Assert.Equal(1, await _shared.RunAsync(CountAsync, freshness));
    }

    [Fact]
    public async Task A_failed_rejected_or_invalidated_result_is_not_reused()
    {
        var freshness = Freshness.NoOlderThan(Second, _time);
        await Assert.ThrowsAsync<IOException>(() => _shared.RunAsync(FailAsync, freshness));
        Assert.Equal(1, await RunAsync());
        Assert.Equal(2, await RunAsync());
        Assert.Equal(2, await RunAsync());
        _shared.Invalidate();
        Assert.Equal(3, await RunAsync());

        Task<int> RunAsync() => _shared.RunAsync(CountAsync, freshness, reuseIf: result => result > 1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_call_stays_on_its_callers_scheduler_unless_it_is_sent_to_the_thread_pool(bool onThreadPool)
    {
        var grain = new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler;
        var shared = new SharedCall<TaskScheduler> { OnThreadPool = onThreadPool };
        var call = await new TaskFactory(grain).StartNew(() =>
            shared.RunAsync(() => Task.FromResult(TaskScheduler.Current), Freshness.StartedAfterNow)
        );
        Assert.Same(onThreadPool ? TaskScheduler.Default : grain, await call);
    }

    private static Task<int> FailAsync() => Task.FromException<int>(new IOException());

    private Task<int> CountAsync() => Task.FromResult(++_calls);
}
