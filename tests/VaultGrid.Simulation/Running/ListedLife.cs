namespace VaultGrid.Simulation;

/// <summary>A life and its expected end: null, or for a known failure the promise that it breaks.</summary>
internal sealed record ListedLife(Plan Plan, Promise? Breaks = null)
{
    public static IEnumerable<ListedLife> All() => [.. In("lives.txt"), .. In("known-failures.txt")];

    /// <summary>Null where it has ended as expected.</summary>
    public string? Surprise(LifeReport report) =>
        report.Failure?.Promise == Breaks ? null
        : report.Failure is { } failure ? $"breaks {failure.Promise}: {failure.How}"
        : $"no longer breaks {Breaks}: if that is mended, move it from known-failures.txt to lives.txt";

    private static IEnumerable<ListedLife> In(string file) =>
        from line in File.ReadLines(Repository.PathOf($"tests/VaultGrid.Simulation/{file}"))
        let words = line.Split('#')[0].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)
        where words.Length > 0
        select words switch
        {
            [var plan] => new ListedLife(Plan.Parse(plan)),
            [var plan, var name] when Enum.TryParse<Promise>(name, out var promise) => new ListedLife(Plan.Parse(plan), promise),
            _ => throw new FormatException($"{file}: expected a life, and at most the promise that it breaks: {line}"),
        };
}
