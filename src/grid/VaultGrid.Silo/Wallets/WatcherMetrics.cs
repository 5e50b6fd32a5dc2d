using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Wallets;

/// <summary>Tells monitoring how the chains' watchers fare. Every silo with chains reports all of them.</summary>
internal sealed class WatcherMetrics(IMeterFactory meters, TimeProvider time) : IHostedService
{
    private readonly ConcurrentDictionary<string, WatchReport> _reports = new();

    public void Expect(ChainWatchState watch) =>
        _reports.TryAdd(
            watch.Chain,
            new WatchReport
            {
                Chain = watch.Chain,
                State = watch,
                CaughtUp = time.GetUtcNow(),
            }
        );

    public void Set(WatchReport report) => _reports[report.Chain] = report;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        var meter = meters.Create("VaultGrid.Wallet");
        meter.CreateObservableGauge(
            "vaultgrid.deposits.lag",
            () => Each(report => (long)(time.GetUtcNow() - report.CaughtUp).TotalSeconds),
            "s",
            "The time since a chain's watcher last had read and settled all blocks."
        );
        meter.CreateObservableGauge(
            "vaultgrid.deposits.alarms",
            () => Each(report => report.State?.Alarm is null ? 0 : 1),
            description: "1 while a chain's watcher is stopped because the chain lost a final block."
        );
        meter.CreateObservableGauge(
            "vaultgrid.deposits.untraced",
            () => Each(report => report is { WantsTraces: true, State.Untraced: var (from, through) } ? (long)(through - from + 1) : 0),
            description: "The blocks from the first to the last that the blockchain nodes did not trace."
        );
        meter.CreateObservableGauge(
            "vaultgrid.deposits.held",
            () => Each(report => report.State?.Holds?.Count ?? 0),
            description: "Tokens whose deposits are held because of their decimals, counted for each account."
        );
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    // The metrics are there on a silo without watchers too.
    private IEnumerable<Measurement<long>> Each(Func<WatchReport, long> measure) =>
        _reports
            .Values.Select(report => new Measurement<long>(measure(report), new KeyValuePair<string, object?>("chain", report.Chain)))
            .DefaultIfEmpty(new Measurement<long>(0));
}
