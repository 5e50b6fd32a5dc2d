using System.Collections.Concurrent;
using System.Diagnostics;

namespace VaultGrid.Benchmarks;

/// <summary>
/// A program that asks for four times as many signatures as the grid makes, on time whatever it is answered, and another that asks how the
/// grid is.
/// </summary>
internal static class OverloadRows
{
    private const string Limit = "signatures at the limit";
    private const string Flooded = "signatures at four times the limit";
    private const int Times = 4;

    public static async Task MeasureAsync(Report report, Effort effort, SigningGrid grid, CancellationToken cancellationToken)
    {
        Progress.Say("overload");
        var signer = new Signer(effort, grid, grid.Rest, cancellationToken);
        var before = await signer.RoundsBesideBoundAsync();
        var limit = Sample.Of(before.Rounds.Select(round => round.Calls.PerSecond));
        report.Add(Limit, "1/s", limit);

        using VaultGridClient flooding = grid.NewClient(),
            watching = grid.NewClient();
        var (duration, floods) = (effort.Round * 12, new List<(CallersRun Signed, double[] Asked)>());
        for (var round = 0; round <= effort.Shorter.Rounds; round++)
        {
            var requests = signer.Make((int)(2 * limit.Median * duration.TotalSeconds));
            GC.Collect();
            var watched = WatchAsync(watching, duration, cancellationToken);
            var flood = (await FloodAsync(flooding, requests, Times * limit.Median, duration, cancellationToken), await watched);
            await grid.SettleAsync(cancellationToken);
            if (round > 0)
                floods.Add(flood);
        }

        report.Add(Flooded, "1/s", Sample.Of(floods.Select(flood => flood.Signed.PerSecond)), Limit);
        report.Add($"{Flooded}, p99", "ms", Sample.Of(floods.Select(flood => Sample.Percentile(flood.Signed.Milliseconds, 0.99))));
        report.Add(
            "status call at four times the limit, p99",
            "ms",
            Sample.Of(floods.Select(flood => Sample.Percentile(flood.Asked, 0.99)))
        );
        if (effort.IsGlance)
            return;

        // A machine's speed swings by more between two minutes than an overload could leave behind.
        var after = await signer.RoundsBesideBoundAsync();
        var drift = Sample.Of(after.Bounds).Median / Sample.Of(before.Bounds).Median;
        report.Add(
            "signatures after the overload",
            "1/s",
            Sample.Of(after.Rounds.Select(round => round.Calls.PerSecond)),
            "the rate before, at the machine's speed now",
            Sample.Of(before.Rounds.Select(round => drift * round.Calls.PerSecond))
        );
    }

    // What was turned away is as fresh as before, and is offered again in its turn.
    private static async Task<CallersRun> FloodAsync(
        VaultGridClient door,
        ApprovedRequest[] requests,
        double rate,
        TimeSpan duration,
        CancellationToken cancellationToken
    )
    {
        var (fresh, signed) = (
            new ConcurrentQueue<ApprovedRequest>(requests),
            new ConcurrentQueue<(ApprovedRequest Request, SignatureStatus Signature, double Took)>()
        );
        var clock = Stopwatch.StartNew();
        await Callers.OnTimeAsync(rate, duration, async due =>
        {
            if (!fresh.TryDequeue(out var request))
                throw new BenchmarkException("the grid took twice as much as its limit");
            if ((await request.AskAsync(door, cancellationToken)).Is(out var status, out var refusal))
                signed.Enqueue((request, status.Signature!, (clock.Elapsed - due).TotalMilliseconds));
            else if (refusal.Code.IsRetriable())
                fresh.Enqueue(request);
            else
                throw new BenchmarkException($"a request was not carried out: {refusal}");
        });
        var perSecond = signed.Count / clock.Elapsed.TotalSeconds;
        Parallel.ForEach(signed, made => made.Request.Verify(made.Signature));
        return new CallersRun(perSecond, [.. signed.Select(made => made.Took)]);
    }

    private static async Task<double[]> WatchAsync(VaultGridClient door, TimeSpan duration, CancellationToken cancellationToken)
    {
        var (clock, took) = (Stopwatch.StartNew(), new ConcurrentQueue<double>());
        await Callers.OnTimeAsync(50, duration, async due =>
        {
            if ((await door.GetGridAsync(cancellationToken)).Refusal is { } refusal)
                throw new BenchmarkException($"a status call was refused: {refusal}");
            took.Enqueue((clock.Elapsed - due).TotalMilliseconds);
        });
        return [.. took];
    }
}
