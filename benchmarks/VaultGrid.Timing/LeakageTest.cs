using System.Diagnostics;
using System.Security.Cryptography;

namespace VaultGrid.Timing;

/// <summary>
/// Tests whether an operation's time depends on its secret, as dudect does (Reparaz, Balasch and Verbauwhede, 2017): it is timed with a
/// fixed secret and with random ones, in random order, and Welch's t-test compares the two sets of times.
/// </summary>
internal static class LeakageTest
{
    /// <summary>Above this |t|, the two sets differ by more than chance.</summary>
    public const double Threshold = 4.5;

    private const int Batch = 64;

    // Interruptions lengthen a few runs by far more than a leak would, so the test is repeated on the fastest parts.
    private static readonly double[] Percentiles = [0.5, 0.75, 0.9, 1];

    /// <summary>The greatest |t| over the percentiles.</summary>
    /// <param name="samples">How often the operation is timed.</param>
    /// <param name="prepare">Makes the inputs of one run, with the fixed secret for true. It isn't timed.</param>
    public static double Run(int samples, Func<bool, TimedOperation> prepare)
    {
        // The first runs fill the caches and the pool of locked memory.
        _ = TimeBatch(prepare);

        var timings = new List<Sample>();
        while (timings.Count < samples)
            timings.AddRange(TimeBatch(prepare));
        timings.Sort((left, right) => left.Ticks.CompareTo(right.Ticks));
        return Percentiles.Max(part => Math.Abs(WelchT(timings[..(int)(timings.Count * part)])));
    }

    // All inputs are made first: making one must not leave the caches in a state that tells the sets apart.
    private static Sample[] TimeBatch(Func<bool, TimedOperation> prepare)
    {
        var isFixed = RandomNumberGenerator.GetItems([true, false], Batch);
        var operations = Array.ConvertAll(isFixed, prepare.Invoke);
        var timings = new Sample[Batch];
        for (var at = 0; at < Batch; at++)
        {
            var started = Stopwatch.GetTimestamp();
            operations[at].Run();
            timings[at] = new Sample(isFixed[at], Stopwatch.GetTimestamp() - started);
        }

        foreach (var input in operations.SelectMany(operation => operation.Inputs))
            input.Dispose();
        return timings;
    }

    // A part that one set has almost to itself can't be tested; the leak then shows in the larger parts.
    private static double WelchT(List<Sample> timings)
    {
        var sets = timings.ToLookup(timing => timing.IsFixed, timing => (double)timing.Ticks);
        if (sets[true].Count() < 2 || sets[false].Count() < 2)
            return 0;

        var (fixedMean, fixedVariance) = MeanWithItsVariance([.. sets[true]]);
        var (randomMean, randomVariance) = MeanWithItsVariance([.. sets[false]]);
        return (fixedMean - randomMean) / Math.Sqrt(fixedVariance + randomVariance);
    }

    private static (double Mean, double Variance) MeanWithItsVariance(double[] values)
    {
        var mean = values.Average();
        var variance = values.Sum(value => (value - mean) * (value - mean)) / (values.Length - 1);
        return (mean, variance / values.Length);
    }

    private readonly record struct Sample(bool IsFixed, long Ticks);
}
