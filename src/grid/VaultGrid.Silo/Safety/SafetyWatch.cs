using Microsoft.Extensions.Options;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Safety;

/// <summary>Has the grid look regularly at its keys' safety, cases and totals, for feed and metrics. A scrape asks nobody.</summary>
internal sealed partial class SafetyWatch(
    IGrainFactory grains,
    SafetyInstruments instruments,
    LimitInstruments limits,
    ScreeningInstruments screenings,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ILogger<SafetyWatch> logger
) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (var isFailing = false; ; )
        {
            await Task.Delay(options.Value.SafetyEvery, time, stoppingToken);
            try
            {
                if ((await grains.GetGrain<IKeySafetyGrain>(IGridGrain.Key).ListAsync(fresh: false, stoppingToken)).Value is { } report)
                {
                    instruments.OnReport(report);
                    await screenings.LookAsync(report.Keys.ToLookup(key => key.Key, key => key.Name), stoppingToken);
                }

                if ((await grains.GetGrain<IKeyLimitsGrain>(IGridGrain.Key).ListAsync(key: null, stoppingToken)).Value is { } totals)
                    limits.OnReport(totals);
                isFailing = false;
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                // Others report a silo or a database that is away.
                if (!isFailing && !fault.MayPass())
                    LogFailed(logger, fault);
                isFailing = true;
            }
        }
    }

    [LoggerMessage(EventId = 7352, Level = LogLevel.Warning, Message = "The safety of the keys could not be looked up; it is tried again")]
    private static partial void LogFailed(ILogger logger, Exception exception);
}
