using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Silo.Wallets;

/// <summary>
/// Wakes the accounts that have something to follow: after a start, and after the death of the silo where one lived. Unlike a reminder,
/// this needs no second write that a crash could lose.
/// </summary>
internal sealed partial class AccountWaker(
    IGrainFactory grains,
    IWalletStore store,
    WalletAlarms alarms,
    TimeProvider time,
    ILogger<AccountWaker> logger
) : BackgroundService
{
    private const int AtOnce = 8;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            await TryAsync(() => WakeAllAsync(stoppingToken), stoppingToken);
            await Task.Delay(Pause, time, stoppingToken);
        }
    }

    private async Task WakeAllAsync(CancellationToken cancellationToken)
    {
        var accounts = await store.ListBusyAsync(cancellationToken);
        var ledgers = await grains.GetGrain<IWalletLedgersGrain>(IGridGrain.Key).GetAsync(fresh: false, cancellationToken);
        alarms.Set(accounts.Count(account => account.Alarm is not null), ledgers.Accounts.Any(ledger => ledger.Waits is not null));
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(accounts, parallel, WakeAsync);
    }

    private ValueTask WakeAsync(WalletAccount account, CancellationToken cancellationToken) =>
        TryAsync(() => grains.GetGrain<IWalletAccountGrain>(account.Name).WakeAsync(null, cancellationToken), cancellationToken);

    // Whatever is wrong with one account stops neither the others nor the silo.
    private async ValueTask TryAsync(Func<Task> step, CancellationToken cancellationToken)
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

    [LoggerMessage(EventId = 7103, Level = LogLevel.Warning, Message = "Payments under way could not be taken up; it is tried again")]
    private static partial void LogFailed(ILogger logger, Exception exception);
}
