using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Silo.Wallets;

/// <summary>
/// Wakes the chains' watchers, after a start and after the death of the silo where one lived, and passes on what they say.
/// </summary>
internal sealed partial class WatcherWaker(
    IGrainFactory grains,
    IDepositStore store,
    ScreenedWatches screened,
    WatcherMetrics metrics,
    TimeProvider time,
    ILogger<WatcherWaker> logger
) : BackgroundService
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var areStarted = false;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                var watches = await store.ListWatchesAsync(stoppingToken);
                await Task.WhenAll(watches.Select(watch => WakeAsync(watch, stoppingToken)));

                // 0.4.0 opened screened accounts without a watcher.
                areStarted = areStarted || await screened.StartAllAsync(key: null, stoppingToken);
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(logger, exception);
            }

            await Task.Delay(Pause, time, stoppingToken);
        }
    }

    // A watcher that doesn't answer counts as lagging since it was first missed.
    private async Task WakeAsync(ChainWatchState watch, CancellationToken cancellationToken)
    {
        metrics.Expect(watch);
        if ((await grains.GetGrain<IChainWatcherGrain>(watch.Chain).WakeAsync(cancellationToken)).Value is { } report)
            metrics.Set(report);
    }

    [LoggerMessage(EventId = 7154, Level = LogLevel.Warning, Message = "A chain's watcher could not be woken; it is tried again")]
    private static partial void LogFailed(ILogger logger, Exception exception);
}
