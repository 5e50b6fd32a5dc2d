using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Wallets;

/// <summary>
/// Activates the accounts that have unfinished payments, after a restart or the crash of their silo. Unlike an Orleans reminder, polling
/// needs no second write that a crash could lose.
/// </summary>
internal sealed class AccountWaker(IGrainFactory grains, IWalletStore store, WalletAlarms alarms) : IJobSource
{
    private const int AtOnce = 8;

    public IEnumerable<PeriodicJob> Jobs => [new("account-wakeup", TimeSpan.FromSeconds(10), WakeAllAsync) { FirstDelay = TimeSpan.Zero }];

    private async Task WakeAllAsync(CancellationToken cancellationToken)
    {
        var accounts = await store.ListBusyAsync(cancellationToken);
        var ledgers = await grains.GetGrain<IWalletLedgersGrain>(IGridGrain.Key).GetAsync(fresh: false, cancellationToken);
        alarms.Set(accounts.Count(account => account.Alarm is not null), ledgers.Accounts.Any(ledger => ledger.Waits is not null));
        await JobItems.ProcessAllAsync(accounts, AtOnce, ResumeAsync, cancellationToken);

        Task ResumeAsync(WalletAccount account) =>
            grains.GetGrain<IWalletAccountGrain>(account.Name).ResumeOrWakeAsync(account.Version, cancellationToken);
    }
}
