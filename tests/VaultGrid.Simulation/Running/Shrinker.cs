namespace VaultGrid.Simulation;

internal static class Shrinker
{
    /// <summary>Leaves out ever smaller runs of steps, while the promise breaks. Later steps move nothing, and go first.</summary>
    public static async Task<(Plan Plan, LifeReport Report)> ShrinkAsync(
        Plan plan,
        LifeReport report,
        Promise promise,
        Func<Plan, Task<LifeReport>> live
    )
    {
        for (var size = (plan.Steps.Count + 1) / 2; size > 0; size /= 2)
        {
            foreach (var run in plan.Steps.Chunk(size).Reverse())
            {
                var shorter = plan.Without(run);
                var tried = await live(shorter);
                if (tried.Breaks(promise))
                    (plan, report) = (shorter, tried);
            }
        }

        return (plan, report);
    }
}
