namespace VaultGrid.Simulation;

/// <summary>How a life went.</summary>
internal sealed record LifeReport(Failure? Failure, int Mishaps, int Payments, IReadOnlyList<string> Story, string Calls);

/// <summary>Plays one plan on the loop: the first day, the steps, and the ending.</summary>
internal sealed class Life
{
    private readonly Scene _scene;
    private readonly List<Task> _mishaps = [];
    private readonly List<Task> _work = [Task.CompletedTask];

    private Life(Scene scene) => _scene = scene;

    private World World => _scene.World;

    public static async Task<LifeReport> LiveAsync(Plan plan)
    {
        using var world = new World(plan.Seed);
        world.Trace.Tell(plan.Setup.Name);
        await world.SleepAsync(1);
        var scene = new Scene(world, plan.Setup);
        using var desk = scene.Business?.Desk;
        var life = new Life(scene);
        await Task.WhenAny(world.WatchAsync(() => life.PlayAsync(plan)), world.Failure);

        var failure = world.Failure.IsCompleted ? await world.Failure : null;
        var report = new LifeReport(
            failure,
            life._mishaps.Count,
            scene.Business?.Judge.Paid ?? 0,
            [.. world.Trace.Story],
            world.Trace.Calls
        );
        await scene.Estate.EndAsync();
        return report;
    }

    private async Task PlayAsync(Plan plan)
    {
        foreach (var program in await _scene.OpenAsync())
            _ = World.WatchAsync(() => program);
        foreach (var step in plan.Steps)
        {
            var dice = World.Dice.For(step.ToString());
            await MomentAsync(step, dice.For("moment"));
            World.Network.DrawFrom(dice.For("network"));
            var running = World.WatchAsync(() => TakeAsync(step, dice));
            (step.Kind.IsMishap ? _mishaps : _work).Add(running);
            if (step.Kind.RunsAlone)
                await running;
        }

        await World.SleepAsync(5);
        _scene.Mishaps.End();
        await Task.WhenAll(_mishaps);
        World.Trace.Tell("the mishaps are over");
        await new Ending(_scene, Task.WhenAll(_work)).DemandAsync();
    }

    private async Task TakeAsync(Step step, Dice dice)
    {
        World.Trace.Tell($"{(step.Kind.IsMishap ? "MISHAP" : "work")} {step}");
        var why = await step.Kind.RunAsync(_scene, dice).WhyNot();
        _scene.Business?.Judge.Check();
        if (!step.Kind.IsMishap)
            World.Trace.Tell(why is null ? $"{step} is done" : $"{step} is given up: {why}");
    }

    // Most mishaps strike after a drawn number of calls and commits, so in the middle of the work before them.
    private async Task MomentAsync(Step step, Dice dice)
    {
        if (dice.Below(3) >= (step.Kind.IsMishap ? 2 : 1))
        {
            await Task.WhenAny(_work[^1], World.SleepAsync(dice.Of(2, 6, 20)));
            await World.SleepAsync(0.01);
            return;
        }

        var (left, moment) = (
            dice.Between(1, dice.Of(15, 40)),
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
        );
        World.Acted += Count;
        await Task.WhenAny(moment.Task, World.SleepAsync(2));
        World.Acted -= Count;

        void Count()
        {
            if (--left == 0)
                moment.SetResult();
        }
    }
}
