using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Lives;

public sealed class PlanTests
{
    [Fact]
    public void Written_plan_is_read_as_it_was_drawn() =>
        Assert.All(Enumerable.Range(0, 100).Select(Plan.Draw), plan =>
            Assert.Equal(plan.ToString(), Plan.Parse(plan.ToString()).ToString())
        );

    [Fact]
    public void Consecutive_seeds_draw_every_step_and_feature_and_a_third_have_the_recommended_key()
    {
        var plans = Enumerable.Range(0, 2000).Select(Plan.Draw).ToList();

        Assert.Empty(StepKinds.Work.Concat(StepKinds.Mishaps).Except(plans.SelectMany(plan => plan.Steps, (_, step) => step.Kind)));
        var drawable = Enum.GetValues<Feature>().Except([Feature.None, Feature.TwoSites]);
        Assert.All(drawable, feature => Assert.Contains(plans, plan => plan.Setup.Has(feature)));
        Assert.InRange(plans.Count(plan => plan.Setup.HasWallet && plan.Setup.Has(Feature.Ecdsa)), plans.Count / 3, plans.Count);
    }

    [Theory]
    [InlineData("-1", "no number")]
    [InlineData("3+cluster-key/refresh", "cluster-key has no step 'refresh'; its steps are attend, ")]
    [InlineData("5+solana", "there is no feature 'solana'; the features are evm, ")]
    [InlineData("5+bitcoin+token", "'token' doesn't go with bitcoin+ecdsa")]
    [InlineData("5+evm/pay:x", "'x' is no number")]
    public void Plan_that_cannot_be_lived_is_refused_with_the_cause(string text, string cause) =>
        Assert.Contains(cause, Assert.Throws<FormatException>(() => Plan.Parse(text)).Message, StringComparison.Ordinal);

    [Fact]
    public async Task Shrinking_keeps_the_steps_that_break_the_same_promise()
    {
        var plan = Plan.Parse("5+evm/deposit,pay,kill-node,failover,sweep");

        var (shrunk, report) = await Shrinker.ShrinkAsync(plan, Live(plan), Promise.IdPaidOnce, shorter => Task.FromResult(Live(shorter)));

        Assert.Equal(("5+evm+ecdsa/pay:2,failover:4", Promise.IdPaidOnce), (shrunk.ToString(), report.Failure?.Promise));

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

        Assert.Null(known.Surprise(new(null) { KnownFailures = [new(Promise.IdPaidOnce, "")] }));
        Assert.StartsWith("no longer breaks IdPaidOnce", known.Surprise(Ended(null)), StringComparison.Ordinal);
        Assert.StartsWith("breaks KeySigns", known.Surprise(Ended(Promise.KeySigns)), StringComparison.Ordinal);
    }

    [Fact]
    public void Listed_life_surprises_when_it_misses_its_mark() =>
        Assert.Equal("no longer reaches Expired", new ListedLife(Plan.Draw(5), null, Mark.Expired).Surprise(Ended(null)));

    private static LifeReport Ended(Promise? broken) => new(broken is { } promise ? new Failure(promise, "") : null);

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
        Assert.Equal("simulate: 0 lives, 0 mishaps, 0 payments; 0 failed, 0 with known failures", told.ToString().TrimEnd());
    }
}
