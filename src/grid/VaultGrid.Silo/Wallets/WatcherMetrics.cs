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
            () => Each(report => Blocks(report, entry => entry.IsOverdue && (report.WantsTraces || entry.Cause != UnreadCause.Traces))),
            description: "The unread blocks that are overdue: the blockchain nodes keep failing to give them, or a part of them."
        );
        meter.CreateObservableGauge(
            "vaultgrid.deposits.unread",
            () => Each(report => Blocks(report, _ => true)),
            description: "The blocks that a chain's watcher has still to read, whole or in part."
        );
        meter.CreateObservableGauge(
            "vaultgrid.deposits.differences",
            () => Each(report => report.State?.Differences ?? 0),
            description: "How often an address has gained more or less coin than a block was read to pay it."
        );
        meter.CreateObservableGauge(
            "vaultgrid.deposits.held",
            () => Each(report => report.State?.Holds?.Count ?? 0),
            description: "Tokens whose deposits are held because of their decimals, counted for each account."
        );
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private static long Blocks(WatchReport report, Func<UnreadBlocks, bool> counts) =>
        report.State?.Unread.Where(counts).Sum(entry => (long)(entry.Through - entry.From + 1)) ?? 0;

    // The metrics are there on a silo without watchers too.
    private IEnumerable<Measurement<long>> Each(Func<WatchReport, long> measure) =>
        _reports
            .Values.Select(report => new Measurement<long>(measure(report), new KeyValuePair<string, object?>("chain", report.Chain)))
            .DefaultIfEmpty(new Measurement<long>(0));
}
