using System.Diagnostics.Metrics;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Silo.Wallets;

/// <summary>
/// Begins the reconciliations that are due, takes up those whose silo has died, and tells monitoring what they found. The metrics are there
/// on a silo without chains too.
/// </summary>
internal sealed partial class ReconciliationSchedule(
    WalletChains chains,
    IGrainFactory grains,
    IReconciliationStore store,
    IMeterFactory meters,
    TimeProvider time,
    ILogger<ReconciliationSchedule> logger
) : BackgroundService
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    // Six blocks of Bitcoin seldom take three hours.
    private static readonly TimeSpan Overdue = TimeSpan.FromHours(6);

    private volatile IReadOnlyList<Reconciliation> _open = [];

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        var meter = meters.Create("VaultGrid.Wallet");
        meter.CreateObservableGauge(
            "vaultgrid.wallet.unexplained",
            () => _open.Count(one => one.HasDifference()),
            description: "Accounts whose last reconciliation found a difference."
        );
        meter.CreateObservableGauge(
            "vaultgrid.wallet.reconciliations.overdue",
            () => _open.Count(one => one.Finished is null && time.GetUtcNow() - one.Started > Overdue),
            description: "Reconciliations that have been under way for more than six hours."
        );
        return base.StartAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var periods = chains.ReconciliationPeriods;
        while (periods.Count > 0)
        {
            await TryAsync(() => WakeAllAsync(periods, stoppingToken), stoppingToken);
            await Task.Delay(Pause, time, stoppingToken);
        }
    }

    private async Task WakeAllAsync(IReadOnlyDictionary<string, TimeSpan> periods, CancellationToken cancellationToken)
    {
        _open = await store.ListOpenAsync(cancellationToken);
        foreach (var underWay in _open.Where(one => one.Finished is null))
            await WakeAsync(underWay.Account, DateTimeOffset.MinValue, cancellationToken);

        // Periods count from midnight in UTC, so all silos agree on them.
        var now = time.GetUtcNow();
        foreach (var (chain, period) in periods.Where(chain => chain.Value > TimeSpan.Zero))
        {
            var due = now.AddTicks(-(now.UtcTicks % period.Ticks));
            foreach (var account in await store.ListDueAsync(chain, due, cancellationToken))
                await WakeAsync(account, due, cancellationToken);
        }
    }

    private Task WakeAsync(string account, DateTimeOffset due, CancellationToken cancellationToken) =>
        TryAsync(() => grains.GetGrain<IReconciliationGrain>(account).WakeAsync(due, cancellationToken), cancellationToken);

    // Whatever is wrong with one account stops neither the others nor the silo.
    private async Task TryAsync(Func<Task> step, CancellationToken cancellationToken)
    {
        try
        {
            await step();
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            LogFailed(logger, exception);
        }
    }

    [LoggerMessage(EventId = 7162, Level = LogLevel.Warning, Message = "Reconciliations could not be taken up; it is tried again")]
    private static partial void LogFailed(ILogger logger, Exception exception);
}
