namespace VaultGrid.Simulation;

/// <summary>Plays one plan on the loop: the first day, the storm of its steps, a lull, and the repair.</summary>
internal sealed class Life
{
    private readonly Scene _scene;
    private readonly List<Task> _work = [Task.CompletedTask];

    private Life(Scene scene) => _scene = scene;

    private World World => _scene.World;

    public static async Task<LifeReport> LiveAsync(Plan plan)
    {
        var began = Environment.CpuUsage.TotalTime;
        using var world = new World(plan.Seed) { KnownToBreak = ListedLife.Known };
        world.Trace.Tell($"{plan.Setup}");
        await world.SleepAsync(1);
        var scene = new Scene(world, plan.Setup);
        using var desk = scene.Business?.Desk;
        var life = new Life(scene);
        await Task.WhenAny(world.WatchAsync(() => life.PlayAsync(plan)), world.Failure);

        var failure = world.Failure.IsCompleted ? await world.Failure : null;
        var report = new LifeReport(failure)
        {
            KnownFailures = [.. world.KnownFailures],
            Marks = new(world.Marks),
            Allowances = new(world.Allowances),
            Mishaps = scene.Mishaps.Begun.Count,
            Payments = scene.Business?.Judge.Paid ?? 0,
            Story = [.. world.Trace.Story],
            Calls = world.Trace.Calls,
        };
        await scene.Estate.EndAsync();
        return report with { ProcessorSeconds = (Environment.CpuUsage.TotalTime - began).TotalSeconds };
    }

    private async Task PlayAsync(Plan plan)
    {
        await _scene.OpenAsync();
        foreach (var step in plan.Steps)
        {
            var dice = World.Dice.For(step.ToString());
            await MomentAsync(step, dice.For("moment"));
            World.Network.DrawFrom(dice.For("network"));
            var running = World.WatchAsync(() => TakeAsync(step, dice));
            (step.Kind.IsMishap ? _scene.Mishaps.Begun : _work).Add(running);
            if (step.Kind.RunsAlone)
                await running;
        }

        await World.SleepAsync(5);
        await Lull.PassAsync(_scene, World.Dice.For("last lull"));
        World.Trace.Tell("the operator repairs");
        await new Repair(_scene, Task.WhenAll(_work)).DemandAsync();
    }

    private async Task TakeAsync(Step step, Dice dice)
    {
        World.Trace.Tell($"{(step.Kind.IsMishap ? "MISHAP" : "work")} {step}");
        var why = await _scene.Estate.Troubles[step.Kind.Troubles].DuringAsync(() => step.Kind.RunAsync(_scene, dice)).WhyNot();
        _scene.Business?.Check();
        if (!step.Kind.IsMishap)
            World.Trace.Tell(why is null ? $"{step} is done" : $"{step} is given up: {why}");
    }

    // Most mishaps strike after a drawn number of calls and commits, so in the middle of the work before them.
    private async Task MomentAsync(Step step, Dice dice)
    {
        if (dice.Below(3) >= (step.Kind.IsMishap ? 2 : 1))
        {
            await Task.WhenAny(_work[^1], World.SleepAsync(_scene.Business is null ? dice.Of(2, 6, 20) : dice.Of(0.5, 0.5, 2, 2, 12)));
            await World.SleepAsync(0.01);
            return;
        }

        await World.AwaitActsAsync(dice.Between(1, dice.Of(15, 40)));
    }
}
