using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Wallets;

/// <summary>Starts the reconciliations that are due, resumes those whose silo has crashed, and updates their metrics.</summary>
internal sealed class ReconciliationSchedule(
    WalletChains chains,
    IGrainFactory grains,
    IReconciliationStore store,
    ReconciliationInstruments instruments,
    TimeProvider time
) : IJobSource
{
    public IEnumerable<PeriodicJob> Jobs =>
        chains.ReconciliationPeriods.Count == 0
            ? []
            : [new("reconciliation", TimeSpan.FromSeconds(10), WakeAllAsync) { FirstDelay = TimeSpan.Zero }];

    private async Task WakeAllAsync(CancellationToken cancellationToken)
    {
        var open = await store.ListOpenAsync(cancellationToken);
        instruments.SetOpenReconciliations(open);
        var wakeups = open.Where(one => one.Finished is null).Select(one => (one.Account, Due: DateTimeOffset.MinValue)).ToList();

        // Reconciliation periods count from midnight in UTC, so all silos agree on them.
        var now = time.GetUtcNow();
        foreach (var (chain, period) in chains.ReconciliationPeriods.Where(chain => chain.Value > TimeSpan.Zero))
        {
            var due = now.AddTicks(-(now.UtcTicks % period.Ticks));
            var accounts = await store.ListDueAsync(chain, due, cancellationToken);
            wakeups.AddRange(accounts.Select(account => (account, due)));
        }

        await JobItems.ProcessAllAsync(
            wakeups,
            atOnce: 1,
            wakeup => grains.GetGrain<IReconciliationGrain>(wakeup.Account).WakeAsync(wakeup.Due, cancellationToken),
            cancellationToken
        );
    }
}
