using Microsoft.Extensions.Options;
using VaultGrid.Grains;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Safety;

/// <summary>Updates the metrics and events on keys' safety, screening cases and limits, so that a scrape needs no grain call.</summary>
internal sealed class SafetyWatch(
    IGrainFactory grains,
    SafetyInstruments instruments,
    LimitInstruments limits,
    ScreeningInstruments screenings,
    IOptions<GridGrainOptions> options
) : IJobSource
{
    public IEnumerable<PeriodicJob> Jobs => [new("key-safety", options.Value.SafetyEvery, CheckAsync)];

    private async Task CheckAsync(CancellationToken cancellationToken)
    {
        var safety = await grains.GetGrain<IKeySafetyGrain>(IGridGrain.Key).ListAsync(fresh: false, cancellationToken);
        if (safety.Value is { } report)
        {
            instruments.OnReport(report);
            await screenings.LookAsync(report.Keys.ToLookup(key => key.Key, key => key.Name), cancellationToken);
        }

        var usage = await grains.GetGrain<IKeyLimitsGrain>(IGridGrain.Key).ListAsync(key: null, cancellationToken);
        if (usage.Value is { } totals)
            limits.OnReport(totals);
    }
}
