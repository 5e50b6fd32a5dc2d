namespace VaultGrid.Benchmarks;

/// <summary>Sides take turns, and ratios are taken within each round: a machine's speed drifts more than versions differ.</summary>
internal static class Comparison
{
    /// <summary>A table of the first side against each of the others, and against its rows' peers.</summary>
    public static async Task<string> MeasureAsync(
        IReadOnlyList<Side> sides,
        int count,
        Referee referee,
        CancellationToken cancellationToken
    )
    {
        var rounds = new List<Dictionary<Side, Row[]>>();
        for (var number = 1; number <= count; number++)
        {
            var order = number % 2 == 1 ? sides : sides.Reverse();
            var round = await referee.MeasureAsync($"round {number}", () => RoundAsync(order), all => all[sides[0]], cancellationToken);
            if (round is null)
                break;
            rounds.Add(round);
        }

        return rounds.Count == 0 ? "" : string.Join('\n', Table(sides, rounds)) + "\n";
    }

    private static async Task<Dictionary<Side, Row[]>> RoundAsync(IEnumerable<Side> order)
    {
        var round = new Dictionary<Side, Row[]>();
        foreach (var side in order)
            round[side] = await side.RoundAsync();
        if (round.Values.DistinctBy(rows => string.Join('\n', rows.Select(row => (row.Name, row.Unit)))).Count() > 1)
            throw new BenchmarkException("the sides measured different rows");
        return round;
    }

    private static IEnumerable<string> Table(IReadOnlyList<Side> sides, List<Dictionary<Side, Row[]>> rounds)
    {
        yield return $"| row | value | against | its value | ratio | range of {rounds.Count} rounds |";
        yield return "|---|--:|---|--:|--:|--:|";
        foreach (var (at, row) in rounds[0][sides[0]].Index())
        {
            var own = rounds.ConvertAll(round => round[sides[0]][at].Value);
            foreach (var other in sides.Skip(1))
                yield return Line(row, own, other.Name, rounds.ConvertAll(round => round[other][at].Value));
            if (row.Peer is { } peer)
                yield return Line(row, own, peer, rounds.ConvertAll(round => round[sides[0]][at].PeerValue!.Value));
            else if (sides.Count == 1)
                yield return $"| {row.Name} | {Median(own)} {row.Unit} | | | | |";
        }
    }

    private static string Line(Row row, List<double> own, string against, List<double> theirs)
    {
        var ratios = own.Zip(theirs, (value, other) => value / other).ToList();
        var range = $"{Report.Number(ratios.Min())} to {Report.Number(ratios.Max())}";
        return $"| {row.Name} | {Median(own)} {row.Unit} | {against} | {Median(theirs)} {row.Unit} | {Median(ratios)} | {range} |";
    }

    private static string Median(List<double> values) => Report.Number(Sample.Of(values).Median);
}
