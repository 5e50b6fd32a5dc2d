namespace VaultGrid.Relay;

/// <summary>Runs each periodic job of a host in a loop of its own.</summary>
public sealed class JobRunner(IEnumerable<PeriodicJob> jobs, JobMonitor monitor, TimeProvider time) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(jobs.Select(job => Task.Run(() => RepeatAsync(job, stoppingToken), CancellationToken.None)));

    private async Task RepeatAsync(PeriodicJob job, CancellationToken stoppingToken)
    {
        var health = monitor.Track(job.Name, job.Interval);
        var delay = job.FirstDelay;
        while (true)
        {
            await Task.Delay(delay, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stoppingToken.IsCancellationRequested)
                return;
            var retries = await health.RunAsync(RunOnceAsync, onFailure: true, stoppingToken);
            delay = retries && job.RetryDelay < job.Interval ? job.RetryDelay : job.Interval;
        }

        async Task<bool> RunOnceAsync(CancellationToken cancellationToken)
        {
            await job.RunAsync(cancellationToken);
            return job.NeedsRetry();
        }
    }
}
