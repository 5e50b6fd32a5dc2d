using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Lives;

[Slow]
public sealed class SimulatedLifeTests
{
    [Fact]
    public async Task Listed_lives_end_as_listed()
    {
        await using var told = new StringWriter();
        var first = Seeded.New(out _).Next(1_000_000_000);
        var drawn = Enumerable.Range(first, 500).Select(seed => new ListedLife(Plan.Draw(seed)));
        var more = Soak.IsOn ? ListedLife.FormerFailures().Concat(drawn) : [];

        var isAsListed = await new Exploration(told, shrinks: Soak.IsOn ? 1 : 0).RunAsync([.. ListedLife.All(), .. more], workers: 2);

        Assert.True(isAsListed, told.ToString());
    }

    [Fact]
    public async Task Life_repeats_call_for_call_in_another_process_after_other_lives_and_beside_busy_loops()
    {
        const string Steps = "deposit,pay-burst,kill-node,pay-approved,change-fees,failover,idle,lose-calls,sweep,kill-silo,pay-batch";
        string[] lives = [$"5+evm+token+total+webhook+slow-polls/{Steps}", $"7+bitcoin+screening+slow-polls/{Steps}", "4+four-sites"];
        Plan[] plans = [.. lives.Take(Soak.IsOn ? 3 : 2).Select(Plan.Parse)];
        using Worker first = new(),
            second = new();
        var traces = new List<string>();
        foreach (var plan in plans)
            traces.Add((await first.LiveAsync(plan)).Calls);
        Assert.All(traces, trace => Assert.Contains("the operator repairs", trace, StringComparison.Ordinal));

        foreach (var (plan, trace) in plans.Zip(traces).Reverse())
        {
            var again = second.LiveAsync(plan);

            // Only for a while: other jobs share the processors, and have real deadlines.
            var busy = Task.WhenAny(again, Task.Delay(TimeSpan.FromSeconds(5), VaultSite.Cancellation));
            if (plan == plans[^2])
                await Task.WhenAll(Enumerable.Range(0, Environment.ProcessorCount).Select(_ => SpinAsync(busy)));
            Assert.Equal(trace, (await again).Calls);
        }
    }

    private static Task SpinAsync(Task until) =>
        Task.Factory.StartNew(
            () =>
            {
                while (!until.IsCompleted)
                    Thread.SpinWait(1000);
            },
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
}
