using VaultGrid.Grains;
using VaultGrid.Grains.Approvals;
using VaultGrid.Relay;

namespace VaultGrid.Silo.History;

/// <summary>Deletes expired requests after the retention period. The audit log keeps their signatures and approvers.</summary>
internal sealed partial class HistoryRetention(
    IGrainFactory grains,
    IRequestHistory history,
    TimeSpan keep,
    TimeProvider time,
    ILogger<HistoryRetention> logger
) : IJobSource
{
    private const int Page = 500;
    private const int AtOnce = 4;

    public IEnumerable<PeriodicJob> Jobs => [new("request-retention", TimeSpan.FromHours(1), RunAsync) { FirstDelay = TimeSpan.Zero }];

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        var removed = await RemoveAsync(time.GetUtcNow() - keep, cancellationToken);
        if (removed > 0)
            LogRemoved(logger, removed, keep);
    }

    /// <summary>Deletes the requests that expired before a time. A request that can't be deleted is left for the next run.</summary>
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

    [LoggerMessage(
        EventId = 5103,
        Level = LogLevel.Warning,
        Message = "{Count} old requests could not be removed, {Request} among them; it is tried again"
    )]
    private static partial void LogLeft(ILogger logger, Exception? exception, int count, RequestId request);
}
