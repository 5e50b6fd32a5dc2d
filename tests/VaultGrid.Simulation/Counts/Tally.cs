using System.Collections.Concurrent;

namespace VaultGrid.Simulation;

/// <summary>What was counted in one minute. SQLite's writers add to it from their own threads.</summary>
internal sealed class Tally
{
    private readonly ConcurrentDictionary<(Measure Measure, string Part), long> _counts = new();

    public void Add(Measure measure, long count, string part = "") => _counts.AddOrUpdate((measure, part), count, (_, sum) => sum + count);

    /// <summary>The count of one part, or of all.</summary>
    public long Of(Measure measure, string? part = null) =>
        part is null ? PartsOf(measure).Sum(one => Of(measure, one)) : _counts.GetValueOrDefault((measure, part));

    public IEnumerable<string> PartsOf(Measure measure) => _counts.Keys.Where(key => key.Measure == measure).Select(key => key.Part);
}

/// <summary>A column of the table: a minute in which an operation was done so many times, less a minute without it.</summary>
internal sealed record Cost(string Operation, int Times, Tally Busy, Tally Idle)
{
    public const string IdleMinute = "idle minute";

    public double Of(Measure measure, string? part = null) => (double)(Busy.Of(measure, part) - Idle.Of(measure, part)) / Times;
}
