namespace VaultGrid.Engine.Tests.Hosting;

/// <summary>The clock that these tests move has to tell Orleans the time as a real one would.</summary>
public sealed class ManualTimeTests
{
    [Fact]
    public async Task When_a_delay_has_passed_the_clock_says_so_though_it_was_cut_to_whole_milliseconds()
    {
        var (time, delay) = (new ManualTime(), TimeSpan.FromMilliseconds(10.5));
        var due = time.GetUtcNow() + delay;
        var rang = Task.Delay(delay, time)
            .ContinueWith(
                _ => time.GetUtcNow(),
                CancellationToken.None,
                TaskContinuationOptions.ExecuteSynchronously,
                TaskScheduler.Default
            );
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.InRange(await rang, due, due.AddMilliseconds(1));
    }

    [Fact]
    public void The_clock_never_goes_back_and_ends_where_it_was_told_to()
    {
        var time = new ManualTime();
        var start = time.GetUtcNow();
        var told = new List<TimeSpan>();
        using var timer = time.CreateTimer(_ => told.Add(time.GetUtcNow() - start), null, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1));
        time.Advance(TimeSpan.FromSeconds(2.5));
        Assert.Equal([1001, 2001], told.Select(at => at.TotalMilliseconds));
        Assert.Equal(start.AddSeconds(2.5), time.GetUtcNow());
        time.Advance(TimeSpan.FromSeconds(0.5));
        Assert.Equal(start.AddMilliseconds(3001), time.GetUtcNow());
    }
}
