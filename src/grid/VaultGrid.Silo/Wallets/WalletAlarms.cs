using System.Diagnostics.Metrics;

namespace VaultGrid.Silo.Wallets;

/// <summary>Tells monitoring how many of the grid's accounts have an alarm. The metric is there on a silo without chains too.</summary>
internal sealed class WalletAlarms(IMeterFactory meters) : IHostedService
{
    private volatile int _count;

    public void Set(int count) => _count = count;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        meters
            .Create("VaultGrid.Wallet")
            .CreateObservableGauge(
                "vaultgrid.wallet.alarms",
                () => _count,
                description: "Accounts whose chain has lost a final block with one of their payments."
            );
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
