namespace VaultGrid.Cli.Guides;

/// <summary>
/// One round of a guide. Whether it is done is read from the files, so a guide can be stopped anywhere. That only says whose turn it is:
/// each step checks for itself all that it relies on.
/// </summary>
/// <param name="What">What is done, as an order.</param>
/// <param name="Who">Who does it, each for themselves.</param>
/// <param name="IsDoneBy">Whether one of them has.</param>
/// <param name="DoAsync">Does the part of whoever runs the command. It may be repeated.</param>
internal sealed record Step(string What, IReadOnlyList<Participant> Who, Func<Participant, bool> IsDoneBy, Func<Task> DoAsync)
{
    /// <summary>For a step that doesn't wait for everybody.</summary>
    public Func<bool>? IsEnough { get; init; }

    /// <summary>True where those who weren't waited for can do their part at any later time.</summary>
    public bool StaysOpen { get; init; }

    /// <summary>True where nothing before it is due again once it is done.</summary>
    public bool IsMilestone { get; init; }

    public bool IsComplete => IsEnough?.Invoke() ?? Who.All(IsDoneBy);

    public IEnumerable<Participant> Missing => Who.Where(participant => !IsDoneBy(participant));

    public static Step Of(Participant who, string what, Func<bool> isDone, Func<Task> work) => new(what, [who], _ => isDone(), work);

    /// <summary>For work that waits for nothing.</summary>
    public static Func<Task> AtOnce(Action work) =>
        () =>
        {
            work();
            return Task.CompletedTask;
        };
}
