using System.Collections.Concurrent;
using System.Text;

namespace VaultGrid.Simulation;

/// <summary>Runs lives side by side, tells of those that surprise, and closes with what they have reached.</summary>
/// <param name="output">Takes lines from any thread.</param>
/// <param name="shrinks">How many failures are shrunk: each takes dozens of lives.</param>
internal sealed class Exploration(TextWriter output, int shrinks, CancellationToken interruption = default)
{
    private const int ProgressEvery = 10;

    private readonly ConcurrentQueue<(int Seed, LifeReport Report)> _ended = [];
    private int _surprises;
    private int _failures;

    /// <summary>A known failure that is told and shrunk like a new one.</summary>
    public Promise? Hunted { get; init; }

    /// <summary>True names the marks and saves the calls of every life, and not only of those that surprise.</summary>
    public bool TellsAll { get; init; }

    /// <summary>True where every life has ended as expected, and a long run has reached all that it must.</summary>
    public async Task<bool> RunAsync(IReadOnlyList<ListedLife> lives, int workers)
    {
        var waiting = new ConcurrentQueue<ListedLife>(lives);
        var working = Task.WhenAll(Enumerable.Range(0, workers).Select(_ => WorkAsync(waiting, lives.Count)));

        // An interrupted run also says how far it came.
        await working.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var coverage = new Coverage([.. _ended]);
        var misses = _ended.Count < Coverage.LongRun ? [] : coverage.Misses().ToList();
        foreach (var line in (_ended.Count > 1 ? coverage.Table() : []).Concat(misses).Append(Summary()))
            await output.WriteLineAsync(line);
        await working;
        return _surprises == 0 && misses is [];
    }

    private static async Task<string> SaveAsync(Plan plan, LifeReport report)
    {
        var steps = Hash256.Sha256(Encoding.UTF8.GetBytes(plan.ToString())).ToString()[^6..];
        var file = $"artifacts/simulation/{plan.Seed}-{steps}.txt";
        Directory.CreateDirectory(Repository.PathOf(Path.GetDirectoryName(file)!));
        await File.WriteAllTextAsync(Repository.PathOf(file), $"VAULTGRID_SEED={plan}\n{report.Calls}");
        return file;
    }

    private string Summary()
    {
        var reports = _ended.Select(life => life.Report).ToList();
        var payments = reports.Sum(report => report.Payments);
        var seconds = reports.Where(report => report.Payments > 0).Sum(report => report.ProcessorSeconds);
        var cost = payments == 0 ? "" : $" at {1000 * seconds / payments:0} processor ms each";
        return $"simulate: {reports.Count} lives, {reports.Sum(report => report.Mishaps)} mishaps, {payments} payments{cost}; "
            + $"{_surprises} failed, {reports.Count(report => report.KnownFailures is not [])} with known failures";
    }

    private async Task WorkAsync(ConcurrentQueue<ListedLife> waiting, int all)
    {
        using var worker = new Worker(interruption);
        while (waiting.TryDequeue(out var life))
        {
            var report = await worker.LiveAsync(life.Plan);
            report = report with { Failure = report.Failure ?? report.KnownFailures.FirstOrDefault(known => known.Promise == Hunted) };
            var surprise = life.Surprise(report);
            _ended.Enqueue((life.Plan.Seed, report with { Story = [], Calls = "" }));
            if (_ended.Count % ProgressEvery == 0 && _ended.Count < all)
                await Console.Error.WriteLineAsync($"{_ended.Count} of {all} lives");
            if (surprise is not null)
            {
                Interlocked.Increment(ref _surprises);
                await output.WriteLineAsync($"{life.Plan.Seed}+{life.Plan.Setup} {surprise}");
            }

            if (surprise is not null || all == 1 || TellsAll)
                await TellAsync(worker, life.Plan, report, isOnly: all == 1);
        }
    }

    private async Task TellAsync(Worker worker, Plan plan, LifeReport report, bool isOnly)
    {
        var isShrunk = report is { Failure: not null, Story: not [] } && Interlocked.Increment(ref _failures) <= shrinks;
        if (isShrunk)
        {
            await Console.Error.WriteLineAsync($"shrinking seed {plan.Seed}, which has {plan.Steps.Count} steps");
            (plan, report) = await Shrinker.ShrinkAsync(plan, report, report.Failure!.Promise, worker.LiveAsync);
        }

        string[] lines =
        [
            .. isShrunk || isOnly ? report.Story : [],
            $"reached in {report.ProcessorSeconds:0.0} processor seconds: {string.Join(' ', report.Marks.Keys.Order())}",
            $"every call: {await SaveAsync(plan, report)}",
            $"again: VAULTGRID_SEED={plan.ToShortString()} make simulate",
        ];
        await output.WriteLineAsync(string.Join('\n', lines.Select(line => $"  {line}")));
    }
}
