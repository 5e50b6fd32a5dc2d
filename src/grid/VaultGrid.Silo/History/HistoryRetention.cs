using VaultGrid.Grains;
using VaultGrid.Grains.Approvals;

namespace VaultGrid.Silo.History;

/// <summary>
/// Removes requests that expired longer ago than their owner wants to see them. What was signed stays in the audit log, with its approvers.
/// </summary>
internal sealed partial class HistoryRetention(
    IGrainFactory grains,
    IRequestHistory history,
    TimeSpan keep,
    TimeProvider time,
    ILogger<HistoryRetention> logger
) : BackgroundService
{
    private const int Page = 500;
    private const int AtOnce = 4;
    private static readonly TimeSpan Pause = TimeSpan.FromHours(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                var removed = await RemoveAsync(time.GetUtcNow() - keep, stoppingToken);
                if (removed > 0)
                    LogRemoved(logger, removed, keep);
            }
            catch (Exception exception) when (exception.MayPass())
            {
                LogFailed(logger, exception);
            }

            await Task.Delay(Pause, time, stoppingToken);
        }
    }

    /// <summary>
    /// Removes everything that expired before a moment. What can't go now is left for the next time, and holds up nothing else.
    /// </summary>
    internal async Task<int> RemoveAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var (tried, left, last) = (0, new HashSet<RequestId>(), new HashSet<RequestId>());
        Exception? fault = null;
        while (left.Count < Page)
        {
            var old = await history.ListExpiredAsync(before, Page + left.Count, cancellationToken);
            left.UnionWith(old.Where(last.Contains));
            last = [.. old.Where(request => !left.Contains(request))];
            if (last.Count == 0)
                break;
            tried += last.Count;
            await Parallel.ForEachAsync(
                last,
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken },
                async (request, cancellation) => fault = await ForgetAsync(request, before, cancellation) ?? fault
            );
        }

        if (left.Count > 0)
            LogLeft(logger, fault, left.Count, left.First());
        return tried - left.Count;
    }

    private async Task<Exception?> ForgetAsync(RequestId request, DateTimeOffset before, CancellationToken cancellationToken)
    {
        try
        {
            await grains.GetGrain<IApprovalRequestGrain>(request.ToString()).ForgetAsync(before, cancellationToken);
            return null;
        }
        catch (Exception fault) when (!cancellationToken.IsCancellationRequested)
        {
            return fault;
        }
    }

    [LoggerMessage(
        EventId = 5101,
        Level = LogLevel.Information,
        Message = "{Count} requests that had expired more than {Keep} ago were removed from the history"
    )]
    private static partial void LogRemoved(ILogger logger, int count, TimeSpan keep);

    [LoggerMessage(EventId = 5102, Level = LogLevel.Warning, Message = "Old requests could not be removed; it is tried again")]
    private static partial void LogFailed(ILogger logger, Exception exception);

    [LoggerMessage(
        EventId = 5103,
        Level = LogLevel.Warning,
        Message = "{Count} old requests could not be removed, {Request} among them; it is tried again"
    )]
    private static partial void LogLeft(ILogger logger, Exception? exception, int count, RequestId request);
}
