using Microsoft.Extensions.Options;
using VaultGrid.Grains;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Silo.Expiries;

/// <summary>Tells the grid which certificates this silo has seen, and has it look every minute at what expires.</summary>
internal sealed partial class ExpiryWatch(
    IGrainFactory grains,
    CertificateSightings sightings,
    ExpiryInstruments instruments,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ILogger<ExpiryWatch> logger
) : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);

    // By the wall clock, as are the stages: after a clock's step or a machine's sleep the next look is due at once.
    private DateTimeOffset _looked = DateTimeOffset.MinValue;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (var isFailing = false; ; )
        {
            await Task.Delay(options.Value.CheckEvery, time, stoppingToken);
            try
            {
                await LookAsync(stoppingToken);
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

    private async Task LookAsync(CancellationToken cancellationToken)
    {
        var expiries = grains.GetGrain<IExpiryGrain>(IGridGrain.Key);
        if (sightings.Unreported(time.GetUtcNow()) is { Count: > 0 } seen)
        {
            await expiries.LearnAsync(new LearnCertificates([.. seen.Select(each => each.Der)], AreInUse: true), cancellationToken);
            sightings.Reported(seen);
        }

        var now = time.GetUtcNow();
        if ((now - _looked).Duration() < LookEvery)
            return;

        // A new grid has nothing until its CAs are published.
        if ((await expiries.ListAsync(cancellationToken)).Value is not { Items.IsEmpty: false } report)
            return;
        instruments.OnReport(report);
        _looked = now;
    }

    [LoggerMessage(EventId = 7351, Level = LogLevel.Warning, Message = "What expires could not be looked up; it is tried again")]
    private static partial void LogFailed(ILogger logger, Exception exception);
}
