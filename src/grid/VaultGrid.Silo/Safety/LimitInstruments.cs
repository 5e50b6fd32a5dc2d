using System.Diagnostics.Metrics;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Safety;

/// <summary>Measures how full the fullest totals are. Metrics have no rights, so they tell no amounts and no permits.</summary>
internal sealed class LimitInstruments
{
    private const int MaxNamedTotals = 100;

    private Measurement<double>[] _used = [];

    public LimitInstruments(IMeterFactory meters) =>
        meters
            .Create("VaultGrid.Limits")
            .CreateObservableGauge("vaultgrid.limits.used", () => _used, description: "The part of a total that is spent, from 0 to 1.");

    // Of totals with the same labels, the fullest speaks for all.
    public void OnReport(KeyLimitsReport report) =>
        _used = [
            .. report
                .Keys.SelectMany(key => key.Totals, (key, total) => (Key: key.KeyId.ToString(), Name: NameOf(total), total.Percent))
                .OrderByDescending(one => one.Percent)
                .DistinctBy(one => (one.Key, one.Name))
                .Take(MaxNamedTotals)
                .Select(one => new Measurement<double>(one.Percent / 100.0, new("key", one.Key), new("total", one.Name))),
        ];

    private static string NameOf(TotalReport total) => $"{total.Unit}{(total.OnFees ? " of fees" : "")} in {total.Period}";
}
