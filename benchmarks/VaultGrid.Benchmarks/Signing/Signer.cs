namespace VaultGrid.Benchmarks;

/// <summary>Has approved signatures made through one door of a grid, and measures that.</summary>
internal sealed class Signer(Effort effort, SigningGrid grid, IVaultGrid door, CancellationToken cancellationToken)
{
    /// <summary>The callers of the rows that decide.</summary>
    public const int Many = 64;

    public const int InRound = 5000;

    /// <summary>So many fresh requests, each of another account.</summary>
    public ApprovedRequest[] Make(int count) => grid.Factory.Make(count, at => $"m/44'/60'/0'/0/{at}");

    /// <summary>
    /// A runtime compiles what is hot twice more, each time on one thread that has its turn when nothing new has come for a while.
    /// </summary>
    public async Task WarmUpAsync()
    {
        for (var round = 0; round < effort.WarmUps; round++)
        {
            await RunAsync(Many, effort.Count(1000));
            await RunAsync(1, effort.Count(100));
            await grid.SettleAsync(cancellationToken);
        }
    }

    /// <summary>How long one caller waits.</summary>
    public async Task<Sample> IdleAsync()
    {
        var medians = new List<double>();
        for (var round = 0; round < effort.Rounds; round++)
            medians.Add(Sample.Percentile((await RunAsync(1, effort.Count(300))).Calls.Milliseconds, 0.5));
        return Sample.Of(medians);
    }

    /// <summary>Signatures a second of so many callers, and how long the slowest of a hundred takes.</summary>
    public async Task<(Sample Rate, Sample Late)> LoadAsync(int callers, int count = InRound)
    {
        var rounds = new List<Round>();
        while (rounds.Count < effort.Rounds)
            rounds.Add(await RunAsync(callers, effort.Count(count)));
        return Figures(rounds);
    }

    /// <summary>
    /// The rows of many callers, against the cryptography alone. That is taken beside each round, so that both see the same machine.
    /// </summary>
    public async Task BesideBoundAsync(Report report, string name)
    {
        var (rounds, bounds) = await RoundsBesideBoundAsync();
        var (row, (rate, late)) = ($"{name}, {Many} callers", Figures(rounds));
        report.AddLimited(row, "1/s", rate, RawRows.Bound, Sample.Of(bounds));
        report.Add($"{row}, p99", "ms", late);
        report.Add($"{row}: processor time", "us", Sample.Of(rounds.Select(round => round.Used.Values.Sum())));
        foreach (var part in rounds[0].Used.Keys)
            report.Add($"{row}: processor time in {part}", "us", Sample.Of(rounds.Select(round => round.Used[part])));
    }

    /// <summary>
    /// One round. Requests are made before it and signatures verified after it: a figure for wrong ones would be worth nothing.
    /// </summary>
    public async Task<Round> RunAsync(int callers, int count)
    {
        var (requests, signatures) = (Make(count), new SignatureStatus[count]);
        GC.Collect();
        var before = grid.ProcessorTimes();
        var run = await Callers.RunAsync(callers, count, async at =>
            signatures[at] = await requests[at].SignAsync(door, cancellationToken)
        );
        var used = grid.ProcessorTimes().ToDictionary(part => part.Key, part => (part.Value - before[part.Key]).TotalMicroseconds / count);
        Parallel.For(0, count, at => requests[at].Verify(signatures[at]));
        return new Round(run, used);
    }

    /// <summary>Rounds of many callers, each behind a round of the cryptography alone, which shows the machine's speed.</summary>
    public async Task<(List<Round> Rounds, List<double> Bounds)> RoundsBesideBoundAsync()
    {
        var (rounds, bounds, bound) = (new List<Round>(), new List<double>(), new[] { RawRows.Approved(), RawRows.Approved() });
        while (rounds.Count < effort.Rounds)
        {
            bounds.Add(Rate.Round(bound, effort.Round, out _));
            rounds.Add(await RunAsync(Many, effort.Count(InRound)));
        }

        return (rounds, bounds);
    }

    private static (Sample Rate, Sample Late) Figures(List<Round> rounds) =>
        (
            Sample.Of(rounds.Select(round => round.Calls.PerSecond)),
            Sample.Of(rounds.Select(round => Sample.Percentile(round.Calls.Milliseconds, 0.99)))
        );

    /// <param name="Calls">What the callers saw.</param>
    /// <param name="Used">Microseconds of processors for one signature, by part of the grid.</param>
    internal sealed record Round(CallersRun Calls, Dictionary<string, double> Used);
}
