namespace VaultGrid.LoadTest;

/// <summary>Doubles the callers until two stages in a row gain nothing: one may be chance.</summary>
internal static class LimitSearch
{
    private const double LeastGain = 1.05;
    private const int MostWithoutGain = 2;

    public static async Task<List<LoadResult>> RunAsync(ICalls calls, LoadPlan most, CancellationToken cancellationToken)
    {
        var (stages, best, withoutGain) = (new List<LoadResult>(), 0.0, 0);
        for (var callers = 1; ; callers = Math.Min(2 * callers, most.Callers))
        {
            var stage = await new LoadRun(calls, most with { Callers = callers }).RunAsync(cancellationToken);
            stages.Add(stage);
            withoutGain = stage.PerSecond > best * LeastGain ? 0 : withoutGain + 1;
            best = Math.Max(best, stage.PerSecond);
            if (stage.EndedEarly || withoutGain == MostWithoutGain || callers == most.Callers)
                return stages;
        }
    }
}
