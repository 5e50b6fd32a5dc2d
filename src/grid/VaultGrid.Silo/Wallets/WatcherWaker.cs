using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Wallets;

/// <summary>Activates each chain's deposit watcher after a restart or the crash of its silo, and updates the watcher's metrics.</summary>
internal sealed class WatcherWaker(IGrainFactory grains, IDepositStore store, ScreenedWatches screened, WatcherMetrics metrics) : IJobSource
{
    private bool _areScreenedAccountsWatched;

    public IEnumerable<PeriodicJob> Jobs => [new("watcher-wakeup", TimeSpan.FromSeconds(10), WakeAllAsync) { FirstDelay = TimeSpan.Zero }];

    private async Task WakeAllAsync(CancellationToken cancellationToken)
    {
        var watches = await store.ListWatchesAsync(cancellationToken);
        await Task.WhenAll(watches.Select(watch => WakeAsync(watch, cancellationToken)));

        // 0.4.0 opened screened accounts without a watcher.
        if (!_areScreenedAccountsWatched)
            _areScreenedAccountsWatched = await screened.StartAllAsync(key: null, cancellationToken);
    }

    // A watcher that doesn't answer counts as lagging since it was first missed.
    private async Task WakeAsync(ChainWatchState watch, CancellationToken cancellationToken)
    {
        metrics.Expect(watch);
        var answer = await grains.GetGrain<IChainWatcherGrain>(watch.Chain).ReportOrWakeAsync(cancellationToken);
        if (answer.Value is { } report)
            metrics.Set(report);
    }
}
