using System.Collections.Concurrent;
using System.Text;

namespace VaultGrid.Simulation;

/// <summary>Runs lives side by side, tells of those that surprise, and closes with one line of numbers.</summary>
/// <param name="output">Takes lines from any thread.</param>
/// <param name="shrinks">How many failures are shrunk: each takes a life for every step.</param>
internal sealed class Exploration(TextWriter output, int shrinks, CancellationToken interruption = default)
{
    private const int ProgressEvery = 10;

    private readonly ConcurrentQueue<(int Mishaps, int Payments, bool IsKnown, bool IsSurprise)> _ended = [];
    private int _failures;

    /// <summary>True where every life has ended as expected.</summary>
    public async Task<bool> RunAsync(IReadOnlyList<ListedLife> lives, int workers)
    {
        var waiting = new ConcurrentQueue<ListedLife>(lives);
        var working = Task.WhenAll(Enumerable.Range(0, workers).Select(_ => WorkAsync(waiting, lives.Count)));

        // An interrupted run also says how far it came.
        await working.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var (known, surprises) = (_ended.Count(life => life.IsKnown), _ended.Count(life => life.IsSurprise));
        await output.WriteLineAsync(
            $"simulate: {_ended.Count} lives, {_ended.Sum(life => life.Mishaps)} mishaps, {_ended.Sum(life => life.Payments)} payments; "
                + $"{surprises} failed, {known} known failures"
        );
        await working;
        return surprises == 0;
    }

    private static string[] KnownLike(LifeReport report) =>
        report.Failure is { Promise: var promise } && ListedLife.All().Any(known => known.Breaks == promise)
            ? [$"known-failures.txt has lives that break {promise}: compare their stories with that of this one"]
            : [];

    private static async Task<string> SaveAsync(Plan plan, LifeReport report)
    {
        var steps = Hash256.Sha256(Encoding.UTF8.GetBytes(plan.ToString())).ToString()[^6..];
        var file = $"artifacts/simulation/{plan.Seed}-{steps}.txt";
        Directory.CreateDirectory(Repository.PathOf(Path.GetDirectoryName(file)!));
        await File.WriteAllTextAsync(Repository.PathOf(file), $"VAULTGRID_SEED={plan}\n{report.Calls}");
        return file;
    }

    private async Task WorkAsync(ConcurrentQueue<ListedLife> waiting, int all)
    {
        using var worker = new Worker(interruption);
        while (waiting.TryDequeue(out var life))
        {
            var report = await worker.LiveAsync(life.Plan);
            var surprise = life.Surprise(report);
            _ended.Enqueue((report.Mishaps, report.Payments, surprise is null && life.Breaks is not null, surprise is not null));
            if (_ended.Count % ProgressEvery == 0 && _ended.Count < all)
                await Console.Error.WriteLineAsync($"{_ended.Count} of {all} lives");
            if (surprise is not null)
                await output.WriteLineAsync($"seed {life.Plan.Seed} ({life.Plan.Setup.Name}) {surprise}");
            if (surprise is not null || all == 1)
                await TellAsync(worker, life.Plan, report, isOnly: all == 1);
        }
    }

    private async Task TellAsync(Worker worker, Plan plan, LifeReport report, bool isOnly)
    {
        var isShrunk = report is { Failure: not null, Story: not [] } && Interlocked.Increment(ref _failures) <= shrinks;
        if (isShrunk)
        {
            await Console.Error.WriteLineAsync($"shrinking seed {plan.Seed}, which takes {plan.Steps.Count} lives");
            (plan, report) = await Shrinker.ShrinkAsync(plan, report, worker.LiveAsync);
        }

        string[] lines =
        [
            .. isShrunk || isOnly ? report.Story : [],
            .. KnownLike(report),
            $"every call: {await SaveAsync(plan, report)}",
            $"again: VAULTGRID_SEED={plan} make simulate",
        ];
        await output.WriteLineAsync(string.Join('\n', lines.Select(line => $"  {line}")));
    }
}
