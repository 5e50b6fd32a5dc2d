namespace VaultGrid.LoadTest;

/// <summary>Doubles the callers until two stages in a row gain nothing: one may be chance.</summary>
internal static class LimitSearch
{
    private const double LeastGain = 1.05;
    private const int MostWithoutGain = 2;

    /// <summary>True where the last stage gained on all before it, so that the search ended below the limit.</summary>
    public static bool IsStillRising(IReadOnlyList<LoadResult> stages) =>
        stages.SkipLast(1).All(stage => stages[^1].PerSecond > stage.PerSecond * LeastGain);

    public static async Task<List<LoadResult>> RunAsync(ICalls calls, LoadPlan most, CancellationToken cancellationToken)
    {
        var (stages, withoutGain) = (new List<LoadResult>(), 0);
        for (var callers = 1; ; callers = Math.Min(2 * callers, most.Callers))
        {
            var stage = await new LoadRun(calls, most with { Callers = callers }).RunAsync(cancellationToken);
            stages.Add(stage);
            withoutGain = IsStillRising(stages) ? 0 : withoutGain + 1;
            if (stage.EndedEarly || withoutGain == MostWithoutGain || callers == most.Callers)
                return stages;
        }
    }
}
