using System.Diagnostics.Metrics;

namespace VaultGrid.Silo.Wallets;

/// <summary>Tells monitoring of the wallet's alarms. The metrics are there on a silo without chains too.</summary>
internal sealed class WalletAlarms(IMeterFactory meters) : IHostedService
{
    private volatile int _count;
    private volatile bool _isHeld;

    public void Set(int count, bool isHeld) => (_count, _isHeld) = (count, isHeld);

    public Task StartAsync(CancellationToken cancellationToken)
    {
        var meter = meters.Create("VaultGrid.Wallet");
        meter.CreateObservableGauge(
            "vaultgrid.wallet.held",
            () => _isHeld ? 1 : 0,
            description: "1 while an account waits for its ledger."
        );
        meter.CreateObservableGauge(
            "vaultgrid.wallet.alarms",
            () => _count,
            description: "Accounts whose chain has lost a final block with one of their payments."
        );
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
