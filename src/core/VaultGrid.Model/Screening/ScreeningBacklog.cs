namespace VaultGrid.Model;

/// <summary>How long a key's cases have waited. Add them oldest first, until <see cref="Unanswered"/> is known.</summary>
/// <param name="Oldest">The age of the oldest; null where none waits.</param>
/// <param name="Unanswered">The age of the oldest that a screener could decide. One with an unknown party waits for a person.</param>
public readonly record struct ScreeningBacklog(TimeSpan? Oldest, TimeSpan? Unanswered)
{
    /// <summary>With the next case that waits.</summary>
    public ScreeningBacklog With(ReadOnlySpan<byte> sheet, TimeSpan age)
    {
        var needsPerson = ScreeningSheet.Parse(sheet).Is(out var read, out _) && read.HasUnknownParty;
        return new(Oldest ?? age, needsPerson ? Unanswered : Unanswered ?? age);
    }
}
