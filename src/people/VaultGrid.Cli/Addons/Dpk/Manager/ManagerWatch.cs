using System.Diagnostics.Metrics;
using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;
using VaultGrid.Telemetry;

namespace VaultGrid.Cli.Dpk;

/// <summary>
/// Checks what a key manager depends on: the chain, its ownership of the registry, and the grid. Probes and scrapes get the last result,
/// so they cost the chain's providers nothing. Its calls also keep the manager's certificate and revocation lists current.
/// </summary>
internal sealed class ManagerWatch : IAsyncDisposable
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(30);

    // The name of the library's meter, so that both are exported as one.
    private readonly Meter _meter = new("VaultGrid.Dpk");
    private readonly CancellationTokenSource _stopping = new();
    private readonly Invocation _run;
    private readonly KeyRegistry _registry;
    private readonly EthereumAddress _owner;
    private volatile Finding _found = new(null, null, null);
    private ServiceMonitor? _monitor;
    private Task _watching = Task.CompletedTask;

    public ManagerWatch(Invocation run, DpkNetwork network, EthereumAddress owner) =>
        (_run, _registry, _owner) = (run, new KeyRegistry(network), owner);

    public async Task StartAsync(KeyManagerOptions terms, MonitorOptions options)
    {
        _found = await CheckAsync();
        _meter.CreateObservableGauge("vaultgrid.dpk.ready", Readiness, description: "1 while the registry, or the grid, can be used.");
        _meter.CreateObservableGauge<double>(
            "vaultgrid.dpk.balance",
            () => _found.Balance is { } wei ? [new Measurement<double>(Ether(wei))] : [],
            description: "The owner's ether, which pays for grants and gas."
        );
        _meter.CreateObservableGauge(
            "vaultgrid.dpk.grant",
            () => Ether(terms.Grant),
            description: "The most ether that a device is given."
        );
        _meter.CreateObservableGauge(
            "vaultgrid.dpk.certificate.remaining",
            () => (_run.Identity.Certificate.NotAfter - _run.Now).TotalSeconds,
            "s",
            "How long until the manager's client certificate expires."
        );
        _monitor = await ServiceMonitor.StartAsync("vaultgrid-dpk-manager", _meter.Name, options, Unreadiness);
        _watching = WatchAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_monitor is not null)
            await _monitor.DisposeAsync();
        _meter.Dispose();
        _registry.Dispose();
        _stopping.Dispose();
    }

    private static double Ether(UInt256 wei) => double.Parse(EtherAmount.ToEther(wei), CultureInfo.InvariantCulture);

    private string? Unreadiness() => _watching.IsFaulted ? "fault" : _found.Obstacle?.Code.Name();

    private Measurement<int>[] Readiness() =>
        [new(_found.Registry is null ? 1 : 0, [new("check", "registry")]), new(_found.Grid is null ? 1 : 0, [new("check", "grid")])];

    private async Task WatchAsync()
    {
        while (true)
        {
            await Task.Delay(Every, _run.Time, _stopping.Token);
            var found = await CheckAsync();
            if (found.Obstacle?.Code != _found.Obstacle?.Code)
                _run.Screen.Progress(found.Obstacle is { } obstacle ? $"warning: not ready: {obstacle}" : "ready again");
            _found = found;
        }
    }

    private async Task<Finding> CheckAsync()
    {
        var owner = await _registry.OwnerAsync(_stopping.Token);
        var balance = await _registry.Chain.BalanceAsync(_owner, cancellationToken: _stopping.Token);
        var grid = await _run.Grid.GetGridAsync(_stopping.Token);
        return new Finding(
            owner.Is(out var found, out var refusal) && found != _owner
                ? new Refusal(RefusalCode.StateConflict, $"the registry's owner is now {found}")
                : refusal,
            grid.Refusal,
            balance.Is(out var wei, out _) ? wei : null
        );
    }

    private sealed record Finding(Refusal? Registry, Refusal? Grid, UInt256? Balance)
    {
        public Refusal? Obstacle => Registry ?? Grid;
    }
}
