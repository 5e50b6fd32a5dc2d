using Microsoft.Extensions.Options;
using VaultGrid.Grains;
using VaultGrid.Model.Certificates;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Expiries;

/// <summary>Reports the certificates that this silo has seen in use, and updates the expiry metrics and events every minute.</summary>
internal sealed class ExpiryWatch(
    IGrainFactory grains,
    CertificateSightings sightings,
    ExpiryInstruments instruments,
    IOptions<GridGrainOptions> options,
    TimeProvider time
) : IJobSource
{
    private static readonly TimeSpan ListEvery = TimeSpan.FromMinutes(1);

    // Wall-clock time, like the expiry dates: after a clock step or a suspend, the next listing is due at once.
    private DateTimeOffset _listedAt = DateTimeOffset.MinValue;

    public IEnumerable<PeriodicJob> Jobs => [new("expiry-check", options.Value.CheckEvery, CheckAsync)];

    private async Task CheckAsync(CancellationToken cancellationToken)
    {
        var expiries = grains.GetGrain<IExpiryGrain>(IGridGrain.Key);
        if (sightings.Unreported(time.GetUtcNow()) is { Count: > 0 } seen)
        {
            await expiries.LearnAsync(new LearnCertificates([.. seen.Select(each => each.Der)], AreInUse: true), cancellationToken);
            sightings.Reported(seen);
        }

        var now = time.GetUtcNow();
        if ((now - _listedAt).Duration() < ListEvery)
            return;

        // A new grid has no expiry dates until its CAs are published.
        if ((await expiries.ListAsync(cancellationToken)).Value is not { Items.IsEmpty: false } report)
            return;
        instruments.OnReport(report);
        _listedAt = now;
    }
}
