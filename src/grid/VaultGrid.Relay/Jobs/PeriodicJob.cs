namespace VaultGrid.Relay;

/// <summary>Work that a silo or relay repeats until it stops. Runs of one job never overlap.</summary>
/// <param name="Name">Identifies the job in logs and metrics; docs/reference/metrics.md lists the names.</param>
/// <param name="Interval">The delay between the end of one run and the start of the next.</param>
/// <param name="RunAsync">One run. It leaves its exceptions to <see cref="JobHealth"/>.</param>
public sealed record PeriodicJob(string Name, TimeSpan Interval, Func<CancellationToken, Task> RunAsync)
{
    /// <summary>The delay before the first run; one interval by default.</summary>
    public TimeSpan FirstDelay { get; init; } = Interval;

    /// <summary>The delay after a failed run, if that is shorter than the interval.</summary>
    public TimeSpan RetryDelay { get; init; } = Interval;

    /// <summary>
    /// Tells after each successful run whether the job should run again soon. True makes <see cref="RetryDelay"/> apply although the run
    /// threw nothing.
    /// </summary>
    public Func<bool> NeedsRetry { get; init; } = () => false;
}
