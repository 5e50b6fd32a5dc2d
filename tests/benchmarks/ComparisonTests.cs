namespace VaultGrid.Benchmarks.Tests;

public sealed class ComparisonTests
{
    private readonly List<string> _turns = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Sides_alternate_and_ratios_are_taken_within_each_round()
    {
        Side[] sides = [Giving("a", 20, 30, 80), Giving("b", 10, 30, 20), Giving("c", 40, 60, 160)];

        var table = await Comparison.MeasureAsync(sides, 3, RefereeTests.Seeing(), Cancel);

        Assert.Equal("abccbaabc", string.Concat(_turns));
        Assert.Contains("| payments | 30.0 1/s | b | 20.0 1/s | 2.000 | 1.000 to 4.000 |", table, StringComparison.Ordinal);
        Assert.Contains("| c | 60.0 1/s | 0.500 | 0.500 to 0.500 |", table, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Disturbed_round_is_repeated_on_all_sides()
    {
        var table = await Comparison.MeasureAsync([Giving("a", 1, 30), Giving("b", 2, 10)], 1, RefereeTests.Seeing(0.5), Cancel);

        Assert.Contains("| 3.000 to 3.000 |", table, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sides_with_different_rows_are_not_compared()
    {
        var (referee, other) = (RefereeTests.Seeing(), new Side("b", () => Task.FromResult<Row[]>([new("payments", "ms", 1)])));

        Assert.Empty(await Comparison.MeasureAsync([Giving("a", 1), other], 1, referee, Cancel));
        Assert.True(referee.HasDropped);
    }

    private Side Giving(string name, params double[] rates)
    {
        var left = new Queue<double>(rates);
        return new Side(name, () =>
        {
            _turns.Add(name);
            return Task.FromResult<Row[]>([new("payments", "1/s", left.Dequeue())]);
        });
    }
}
