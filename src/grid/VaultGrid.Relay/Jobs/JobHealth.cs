namespace VaultGrid.Relay;

/// <summary>
/// The fault policy of every background job: no exception ends the job or the host. While a job keeps failing, each type of exception is
/// logged once in ten minutes, so an outage neither floods the log nor hides a bug. Takes one run at a time.
/// </summary>
public sealed partial class JobHealth(string name, TimeSpan interval, TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan LogAgainAfter = TimeSpan.FromMinutes(10);

    // When each type of exception was last logged. Empty unless the last run failed.
    private readonly Dictionary<Type, long> _loggedAt = [];
    private long _succeededAt = time.GetTimestamp();

    internal TimeSpan Interval => interval;

    internal TimeSpan SinceSuccess => time.GetElapsedTime(Volatile.Read(ref _succeededAt));

    /// <summary>Runs the job once, and returns its result, or <paramref name="onFailure"/> if it throws.</summary>
    public async Task<T> RunAsync<T>(Func<CancellationToken, Task<T>> run, T onFailure, CancellationToken stoppingToken)
    {
        try
        {
            var result = await run(stoppingToken);
            RecordSuccess();
            return result;
        }
        catch (Exception fault)
        {
            // A run that the host's shutdown interrupts may throw any exception.
            if (!stoppingToken.IsCancellationRequested)
                RecordFailure(fault);
            return onFailure;
        }
    }

    private void RecordSuccess()
    {
        Volatile.Write(ref _succeededAt, time.GetTimestamp());
        if (_loggedAt.Count > 0)
            LogRecovered(logger, name);
        _loggedAt.Clear();
    }

    private void RecordFailure(Exception thrown)
    {
        IEnumerable<Exception> faults = thrown is AggregateException several ? several.Flatten().InnerExceptions : [thrown];
        foreach (var fault in faults)
        {
            if (_loggedAt.TryGetValue(fault.GetType(), out var loggedAt) && time.GetElapsedTime(loggedAt) < LogAgainAfter)
                continue;
            _loggedAt[fault.GetType()] = time.GetTimestamp();
            LogFailed(logger, fault, name);
        }
    }

    [LoggerMessage(EventId = 7361, Level = LogLevel.Warning, Message = "Background job {Job} failed and will run again")]
    private static partial void LogFailed(ILogger logger, Exception exception, string job);

    [LoggerMessage(EventId = 7362, Level = LogLevel.Information, Message = "Background job {Job} has recovered")]
    private static partial void LogRecovered(ILogger logger, string job);
}
