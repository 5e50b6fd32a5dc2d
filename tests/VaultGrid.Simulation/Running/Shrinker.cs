namespace VaultGrid.Simulation;

internal static class Shrinker
{
    /// <summary>Leaves out each step without which the same promise still breaks. Later steps go first, since they move nothing.</summary>
    public static async Task<(Plan Plan, LifeReport Report)> ShrinkAsync(Plan plan, LifeReport report, Func<Plan, Task<LifeReport>> live)
    {
        foreach (var step in plan.Steps.Reverse())
        {
            var shorter = plan.Without(step);
            var tried = await live(shorter);
            if (tried.Failure?.Promise == report.Failure!.Promise)
                (plan, report) = (shorter, tried);
        }

        return (plan, report);
    }
}
