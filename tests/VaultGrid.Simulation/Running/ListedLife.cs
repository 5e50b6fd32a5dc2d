namespace VaultGrid.Simulation;

/// <summary>A life, the marks that it must reach, and for a known failure the promise that it must break.</summary>
internal sealed record ListedLife(Plan Plan, Promise? Breaks = null, params IReadOnlyList<Mark> Reaches)
{
    /// <summary>The promises that the product is known to break. A life notes that and goes on, so they hide no other failure.</summary>
    public static IReadOnlySet<Promise> Known =>
        field ??= In("known-failures.txt").Select(life => life.Breaks).OfType<Promise>().ToHashSet();

    public static IEnumerable<ListedLife> All() => [.. In("lives.txt"), .. In("known-failures.txt")];

    public static IEnumerable<ListedLife> FormerFailures() => In("former-failures.txt");

    /// <summary>Null where it has ended as expected.</summary>
    public string? Surprise(LifeReport report)
    {
        if (report.Failure is { } failure)
            return $"breaks {failure.Promise}: {failure.How}";
        if (Breaks is { } promise && !report.Breaks(promise))
            return $"no longer breaks {Breaks}: if that is mended, move it from known-failures.txt to lives.txt";
        return Reaches.Except(report.Marks.Keys).ToList() is [_, ..] missed ? $"no longer reaches {string.Join(", ", missed)}" : null;
    }

    private static IEnumerable<ListedLife> In(string file) =>
        from line in File.ReadLines(Repository.PathOf($"tests/VaultGrid.Simulation/{file}"))
        let words = line.Split('#')[0].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)
        where words.Length > 0
        select words.Skip(1).Aggregate(new ListedLife(Plan.Parse(words[0])), (life, word) => life.Expecting(word, file));

    private ListedLife Expecting(string word, string file) =>
        Enum.TryParse<Mark>(word, out var mark) ? this with { Reaches = [.. Reaches, mark] }
        : Enum.TryParse<Promise>(word, out var promise) ? this with { Breaks = promise }
        : throw new FormatException($"{file}: '{word}' is neither a mark nor a promise");
}
