namespace VaultGrid.Simulation;

/// <summary>What the lives of a run have reached, and what a long run of new seeds must reach.</summary>
internal sealed class Coverage(IReadOnlyList<(int Seed, LifeReport Report)> lives)
{
    public const int LongRun = 300;

    /// <summary>A tenth of the lives must reach each of these, and each pair must meet in some life.</summary>
    public static readonly IReadOnlyList<Mark> Common =
    [
        Mark.FullTotal,
        Mark.DepositHeld,
        Mark.KeyFrozen,
        Mark.Failover,
        Mark.Expired,
        Mark.PaidToken,
    ];

    public IEnumerable<string> Table() =>
        [
            .. Rows("mark", Enum.GetValues<Mark>(), (report, mark) => report.Marks.GetValueOrDefault(mark)),
            .. Rows("allowance", Allowance.All.Select(one => one.Name), (report, name) => report.Allowances.GetValueOrDefault(name)),
            .. Rows("known failure", ListedLife.Known, (report, promise) => report.Breaks(promise) ? 1 : 0),
        ];

    public IEnumerable<string> Misses() =>
        [
            .. from mark in Enum.GetValues<Mark>() where Reaching(mark) == 0 select $"no life has reached {mark}",
            .. from mark in Common where 10 * Reaching(mark) < lives.Count select $"less than a tenth of the lives have reached {mark}",
            .. from one in Common from other in Common where one < other && Reaching(one, other) == 0 select $"{one} has never met {other}",
        ];

    private int Reaching(params Mark[] marks) => lives.Count(life => marks.All(life.Report.Marks.ContainsKey));

    private IEnumerable<string> Rows<T>(string heading, IEnumerable<T> items, Func<LifeReport, T, int> times)
    {
        yield return $"{heading, -24}{"lives", 6}{"times", 8}  cheapest seed";
        foreach (var item in items)
        {
            var reaching = lives.Where(life => times(life.Report, item) > 0).OrderBy(life => life.Report.ProcessorSeconds).ToList();
            var seed = reaching is [var cheapest, ..] ? $"  {cheapest.Seed}" : "";
            yield return $"  {item, -22}{reaching.Count, 6}{reaching.Sum(life => times(life.Report, item)), 8}{seed}";
        }
    }
}
