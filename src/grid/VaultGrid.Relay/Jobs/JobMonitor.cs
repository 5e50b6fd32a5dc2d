using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace VaultGrid.Relay;

/// <summary>Exports the time since each job's last success, which grows whether the job fails or hangs.</summary>
public sealed class JobMonitor
{
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<string, JobHealth> _jobs = [];
    private readonly TimeProvider _time;
    private readonly ILogger<JobMonitor> _logger;

    public JobMonitor(IMeterFactory meters, TimeProvider time, ILogger<JobMonitor> logger)
    {
        (_time, _logger) = (time, logger);
        var meter = meters.Create("VaultGrid.Jobs");
        meter.CreateObservableGauge(
            "vaultgrid.job.success.age",
            () => MeasureTimeSinceSuccess(job => job.SinceSuccess),
            "s",
            "The time since a background job last succeeded, or else since the process started it."
        );
        meter.CreateObservableGauge(
            "vaultgrid.job.interval",
            () => MeasureTimeSinceSuccess(job => job.Interval),
            "s",
            "The delay between a job's runs."
        );
    }

    /// <summary>The jobs that have missed two runs and some minutes, in order of name.</summary>
    public IEnumerable<string> Stalled =>
        _jobs.Where(job => job.Value.SinceSuccess > (2 * job.Value.Interval) + Grace).Select(job => job.Key).Order(StringComparer.Ordinal);

    /// <summary>Adds a job to the metrics. Its loop passes every run through the returned object.</summary>
    public JobHealth Track(string name, TimeSpan interval) => _jobs[name] = new JobHealth(name, interval, _time, _logger);

    // The label is "name", because Prometheus sets "job" to the scrape job.
    private IEnumerable<Measurement<double>> MeasureTimeSinceSuccess(Func<JobHealth, TimeSpan> duration) =>
        _jobs.Select(job => new Measurement<double>(duration(job.Value).TotalSeconds, [new("name", job.Key)]));
}
