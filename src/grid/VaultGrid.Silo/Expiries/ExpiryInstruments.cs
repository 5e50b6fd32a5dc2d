using System.Diagnostics.Metrics;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Expiries;

/// <summary>Measures what is due, and the next of each kind.</summary>
internal sealed class ExpiryInstruments
{
    // For each kind, so that many clients' certificates hide no list.
    private const int MostOwners = 32;

    private readonly TimeProvider _time;
    private Expiry[] _shown = [];

    public ExpiryInstruments(IMeterFactory meters, TimeProvider time)
    {
        _time = time;
        meters
            .Create("VaultGrid.Expiries")
            .CreateObservableGauge(
                "vaultgrid.expiry.remaining",
                Remaining,
                "s",
                "How long a list, certificate or collateral still counts."
            );
    }

    public void OnReport(ExpiryReport report) =>
        _shown = [.. report.Items.DistinctBy(expiry => (expiry.Kind, expiry.Owner)).GroupBy(expiry => expiry.Kind).SelectMany(Shown)];

    private static IEnumerable<Expiry> Shown(IEnumerable<Expiry> ofKind) =>
        ofKind.Where((expiry, place) => place == 0 || expiry.Stage != Expiry.Later).Take(MostOwners);

    private IEnumerable<Measurement<double>> Remaining() =>
        _shown.Select(expiry => new Measurement<double>(
            (expiry.Expires - _time.GetUtcNow()).TotalSeconds,
            new KeyValuePair<string, object?>("kind", expiry.Kind),
            new KeyValuePair<string, object?>("owner", expiry.Owner),
            new KeyValuePair<string, object?>("stage", expiry.Stage)
        ));
}
