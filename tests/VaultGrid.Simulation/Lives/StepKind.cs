namespace VaultGrid.Simulation;

/// <summary>Work or a mishap that a life may draw.</summary>
/// <param name="Name">As traces and plans spell it.</param>
/// <param name="Weight">How often it is drawn, beside others of its table. For a mishap, also how many seeds have it.</param>
/// <param name="Fits">The setups that have it.</param>
/// <param name="RunAsync">Does it. Later steps don't wait for its end.</param>
internal sealed record StepKind(string Name, int Weight, Func<Setup, bool> Fits, Func<Scene, Dice, Task> RunAsync)
{
    public StepKind(string name, int weight, Func<Setup, bool> fits, Action<Scene, Dice> run)
        : this(name, weight, fits, (scene, dice) =>
        {
            run(scene, dice);
            return Task.CompletedTask;
        }) { }

    /// <summary>No seed switches it off.</summary>
    public bool IsInEveryLife { get; init; }

    /// <summary>True where the next step waits for its end.</summary>
    public bool RunsAlone { get; init; }

    /// <summary>The part that may refuse or delay calls while the step runs, and shortly after.</summary>
    public Part Troubles { get; init; }

    public bool IsMishap => StepKinds.Mishaps.Contains(this);
}
