namespace VaultGrid.Benchmarks.Tests;

public sealed class RefereeTests
{
    private static readonly Row Plain = new("signatures", "1/s", 1);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Busy_machine_is_refused()
    {
        var referee = new Referee(0.1, _ => Task.FromResult(0.5));

        var refusal = await Assert.ThrowsAsync<BenchmarkException>(() => referee.RequireIdleAsync(Cancel));

        Assert.StartsWith("the machine is busy", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Disturbed_group_is_repeated_when_the_machine_is_idle_again()
    {
        var (referee, attempts) = (Seeing(0.5, 0.5, 0.5), 0);

        var row = await MeasureAsync(referee, () => Plain with { Value = ++attempts });

        Assert.Equal(2, row?.Value);
        Assert.Contains("Repeating signing: others used 50", referee.Summary(), StringComparison.Ordinal);
        Assert.True(IsRecorded(referee));
    }

    [Fact]
    public async Task Group_that_is_disturbed_three_times_is_dropped_and_the_next_is_measured()
    {
        var referee = Seeing(0.5, 0, 0.5, 0, 0.5);

        Assert.Null(await MeasureAsync(referee, () => Plain));
        Assert.NotNull(await MeasureAsync(referee, () => Plain));
        Assert.Contains("Dropped signing", referee.Summary(), StringComparison.Ordinal);
        Assert.False(IsRecorded(referee));
    }

    [Theory]
    [InlineData("1/s", 1.94, true, false)]
    [InlineData("1/s", 0.78, true, true)]
    [InlineData("ms", 0.78, true, false)]
    [InlineData("ms", 1.94, true, true)]
    [InlineData("round trips", 0.99, true, true)]
    [InlineData("1/s", 1.94, false, true)]
    public async Task Row_may_beat_a_peer_but_not_its_limit(string unit, double value, bool isLimited, bool counts)
    {
        var (referee, report) = (Seeing(), new Report());
        report.Add(new Row("bare", unit, 1));

        var row = await MeasureAsync(referee, () => report.WithPeer(new Row("whole", unit, value, Peer: "bare", IsLimited: isLimited)));

        Assert.Equal((counts, counts), (row is not null, IsRecorded(referee)));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("./benchmarks/results/")]
    public void Partial_run_never_replaces_the_record(string? output)
    {
        var directory = Destination.Of(output is null ? null : new DirectoryInfo(output), isWhole: false, Seeing());

        Assert.Equal(Path.GetFullPath(Destination.Trials), directory.FullName);
    }

    /// <summary>A referee who sees others use these parts of the processors, and then none. Its looks take no time.</summary>
    internal static Referee Seeing(params double[] shares)
    {
        var left = new Queue<double>(shares);
        return new Referee(0.1, async work =>
        {
            if (work() is { IsCompleted: true } done)
                await done;
            return left.TryDequeue(out var share) ? share : 0;
        });
    }

    private static Task<Row?> MeasureAsync(Referee referee, Func<Row> measure) =>
        referee.MeasureAsync("signing", () => Task.FromResult(measure()), row => [row], Cancel);

    private static bool IsRecorded(Referee referee) =>
        Destination.Of(null, isWhole: true, referee).FullName == Path.GetFullPath(Destination.Record);
}
