namespace VaultGrid.Model;

/// <summary>
/// How long a key's cases have waited. Add them oldest first, until <see cref="Unanswered"/> is known. A screener tells nobody that it puts
/// a case off; that shows when it clears a younger one.
/// </summary>
public sealed class ScreeningBacklog
{
    /// <summary>How many of the cleared cases behind one that waits are looked at.</summary>
    public const int LookAhead = 20;

    private readonly Dictionary<string, DateTimeOffset> _youngestCleared = [];

    /// <summary>The age of the oldest; null where none waits.</summary>
    public TimeSpan? Oldest { get; private set; }

    /// <summary>The age of the oldest that its screener could decide, and has not passed over.</summary>
    public TimeSpan? Unanswered { get; private set; }

    /// <summary>True unless the case waits for a person, or its screeners are known to have passed it over.</summary>
    public bool SeemsUnanswered(BacklogCase waiting) =>
        waiting.Read() is not { HasUnknownParty: true }
        && waiting
            .Screeners.Select(name => $"client/{name}")
            .Except(waiting.JudgedBy)
            .Any(screener => _youngestCleared.GetValueOrDefault(screener) <= waiting.Asked);

    /// <summary>Takes the cleared cases behind one that seems unanswered, oldest first.</summary>
    public void NoteCleared(IEnumerable<BacklogCase> cases)
    {
        // The SDK clears sweeps by itself, also while a provider is down or a list is unfit.
        foreach (var cleared in cases.Where(one => one.Read() is { } sheet && SweepMark.Of(sheet) is null))
        {
            foreach (var judge in cleared.JudgedBy)
                _youngestCleared[judge] = cleared.Asked;
        }
    }

    /// <summary>Takes the next case that waits.</summary>
    public void Add(BacklogCase waiting, DateTimeOffset now)
    {
        Oldest ??= now - waiting.Asked;
        if (SeemsUnanswered(waiting))
            Unanswered ??= now - waiting.Asked;
    }
}

/// <summary>What a <see cref="ScreeningBacklog"/> needs of a case.</summary>
/// <param name="Sheet">The bytes of its sheet.</param>
/// <param name="Asked">Since when its screeners are asked.</param>
/// <param name="Screeners">Their names.</param>
/// <param name="JudgedBy">Who has given a verdict, as in <c>client/screen</c>.</param>
public readonly record struct BacklogCase(
    ReadOnlyMemory<byte> Sheet,
    DateTimeOffset Asked,
    IEnumerable<string> Screeners,
    IEnumerable<string> JudgedBy
)
{
    internal ScreeningSheet? Read() => ScreeningSheet.Parse(Sheet.Span).Is(out var sheet, out _) ? sheet : null;
}
