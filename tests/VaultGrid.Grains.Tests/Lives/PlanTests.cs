using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Lives;

public sealed class PlanTests
{
    [Fact]
    public void Written_plan_is_read_as_it_was_drawn() =>
        Assert.All(Enumerable.Range(0, 100).Select(Plan.Draw), plan => Assert.Equal(plan.Steps, Plan.Parse(plan.ToString()).Steps));

    [Fact]
    public void Few_seeds_draw_every_kind_of_step_and_listed_lives_have_the_scripted_ones()
    {
        var seeds = Enumerable.Range(0, 200).Concat(Enumerable.Range(40_000, 200)).Concat(Enumerable.Range(900_000, 200));
        var drawn = seeds.SelectMany(seed => Plan.Draw(seed).Steps, (_, step) => step.Kind);
        var undrawn = StepKinds.Work.Concat(StepKinds.Mishaps).Except(drawn).ToList();

        Assert.All(undrawn, kind => Assert.Equal(0, kind.Weight));
        Assert.Empty(undrawn.Except(ListedLife.All().SelectMany(life => life.Plan.Steps, (_, step) => step.Kind)));
    }

    [Theory]
    [InlineData("-1", "no number")]
    [InlineData("3/refresh", "a cluster key has no step 'refresh'; its steps are attend, ")]
    [InlineData("5/pay:x", "'x' is no number")]
    public void Plan_that_cannot_be_lived_is_refused_with_the_cause(string text, string cause) =>
        Assert.Contains(cause, Assert.Throws<FormatException>(() => Plan.Parse(text)).Message, StringComparison.Ordinal);

    [Fact]
    public async Task Shrinking_keeps_the_steps_that_break_the_same_promise()
    {
        var plan = Plan.Parse("5/deposit,pay,kill-node,failover,sweep");

        var (shrunk, report) = await Shrinker.ShrinkAsync(plan, Live(plan), shorter => Task.FromResult(Live(shorter)));

        Assert.Equal(("5/pay:2,failover:4", Promise.IdPaidOnce), (shrunk.ToString(), report.Failure?.Promise));

        static LifeReport Live(Plan tried) =>
            Ended(
                tried.Steps.All(step => step.Kind.Name != "failover") ? null
                : tried.Steps.Any(step => step.Kind.Name == "pay") ? Promise.IdPaidOnce
                : Promise.KeySigns
            );
    }

    [Fact]
    public void Known_failure_surprises_when_it_passes_or_breaks_another_promise()
    {
        var known = new ListedLife(Plan.Draw(5), Promise.IdPaidOnce);

        Assert.Null(known.Surprise(Ended(Promise.IdPaidOnce)));
        Assert.StartsWith("no longer breaks IdPaidOnce", known.Surprise(Ended(null)), StringComparison.Ordinal);
        Assert.StartsWith("breaks KeySigns", known.Surprise(Ended(Promise.KeySigns)), StringComparison.Ordinal);
    }

    private static LifeReport Ended(Promise? broken) => new(broken is { } promise ? new Failure(promise, "") : null, 0, 0, [], "");

    [Theory]
    [InlineData("--seeds 0", "--seeds takes a number from 1"), InlineData("--workers x", "--workers takes a number")]
    [InlineData("--from 7", "--from needs --seeds"), InlineData("5 --seeds 2", "not both"), InlineData("--seed 2", "no option --seed")]
    public async Task Wrong_usage_is_told_from_a_failed_life(string arguments, string cause)
    {
        await using var error = new StringWriter();

        Assert.Equal(2, await new SimulateCommand().RunAsync(arguments.Split(' '), error));
        Assert.Contains(cause, error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Interrupted_run_blames_no_life()
    {
        await using var told = new StringWriter();
        var run = new Exploration(told, shrinks: 0, new CancellationToken(canceled: true));

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run.RunAsync([new(Plan.Draw(5))], workers: 1));
        Assert.Equal("simulate: 0 lives, 0 mishaps, 0 payments; 0 failed, 0 known failures", told.ToString().TrimEnd());
    }
}
