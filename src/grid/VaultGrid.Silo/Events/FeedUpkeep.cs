using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Silo.Events;

/// <summary>Keeps the outbox short while nobody reads, and removes old events and the records of their deliveries.</summary>
internal sealed partial class FeedUpkeep(
    EventStore store,
    DeliveryQueue deliveries,
    TimeSpan keep,
    TimeProvider time,
    ILogger<FeedUpkeep> logger
) : BackgroundService
{
    private static readonly TimeSpan NumberEvery = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RemoveEvery = TimeSpan.FromMinutes(10);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(
            RepeatAsync(NumberEvery, () => store.Head.KeepUpAsync(stoppingToken), stoppingToken),
            RepeatAsync(RemoveEvery, () => store.RemoveAsync(time.GetUtcNow() - keep, stoppingToken), stoppingToken),
            RepeatAsync(RemoveEvery, () => deliveries.RemoveAsync(time.GetUtcNow() - keep, stoppingToken), stoppingToken)
        );

    private async Task RepeatAsync(TimeSpan pause, Func<Task> step, CancellationToken stoppingToken)
    {
        for (var isFailing = false; ; )
        {
            await Task.Delay(pause, time, stoppingToken);
            try
            {
                await step();
                isFailing = false;
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                if (!isFailing)
                    LogFailed(logger, fault);
                isFailing = true;
            }
        }
    }

    [LoggerMessage(EventId = 7301, Level = LogLevel.Warning, Message = "Events could not be numbered or removed; it is tried again")]
    private static partial void LogFailed(ILogger logger, Exception exception);
}
