using System.Diagnostics.Metrics;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Wallets;

/// <summary>Counts the reconciliations that found a difference or are overdue. A silo without chains reports zeros.</summary>
internal sealed class ReconciliationInstruments
{
    // When a balance reconciliation counts as overdue. It waits for finality, and six Bitcoin blocks seldom take even three hours.
    private static readonly TimeSpan Overdue = TimeSpan.FromHours(6);

    private volatile IReadOnlyList<Reconciliation> _open = [];

    public ReconciliationInstruments(IMeterFactory meters, TimeProvider time)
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
    }

    public void SetOpenReconciliations(IReadOnlyList<Reconciliation> open) => _open = open;
}
