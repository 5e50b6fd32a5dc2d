using System.Diagnostics.Metrics;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Safety;

/// <summary>Counts all keys by their safety, and measures those by name that are worst off.</summary>
internal sealed class SafetyInstruments
{
    /// <summary>For each gauge, so that many keys without a backup hide none that is missing.</summary>
    public const int MaxNamedKeys = 100;

    private static readonly string[] States = [KeySafety.Safe, KeySafety.AtRisk, KeySafety.Missing];

    private readonly TimeProvider _time;
    private long _reported;
    private Measurement<int>[] _counts = [];
    private Measurement<int>[] _spares = [];
    private Measurement<int>[] _backups = [];
    private Measurement<int>[] _freezes = [];

    public SafetyInstruments(IMeterFactory meters, TimeProvider time)
    {
        (_time, _reported) = (time, time.GetTimestamp());
        var meter = meters.Create("VaultGrid.Safety");
        meter.CreateObservableGauge("vaultgrid.safety.keys", () => _counts, "{key}", "How many keys are safe, at risk or missing.");
        meter.CreateObservableGauge(
            "vaultgrid.safety.spare_holders",
            () => _spares,
            "{node}",
            "How many more holders a key can lose; -1 if it is missing."
        );
        meter.CreateObservableGauge(
            "vaultgrid.safety.backup_tested",
            () => _backups,
            description: "1 if a key has a tested backup for its policy in force."
        );

        meter.CreateObservableGauge("vaultgrid.safety.freezes", () => _freezes, "{freeze}", "How many freezes of a key are in force.");

        // The others keep their values while surveys fail.
        meter.CreateObservableGauge(
            "vaultgrid.safety.age",
            () => time.GetElapsedTime(_reported).TotalSeconds,
            "s",
            "How long ago the keys' safety was last judged."
        );
    }

    public void OnReport(KeySafetyReport report)
    {
        _reported = _time.GetTimestamp();
        _counts = [.. States.Select(state => Measure(report.Keys.Count(key => key.State == state), "state", state))];
        _spares = Lowest(report, key => key.State == KeySafety.Missing ? -1 : key.Spare);
        _backups = Lowest(report, key => key.Backup == KeySafety.Tested ? 1 : 0);
        _freezes = Named(report.Keys.OrderByDescending(CountFreezes), CountFreezes);
    }

    private static int CountFreezes(KeySafety key) => key.Freezes?.All.Length ?? 0;

    private static Measurement<int>[] Lowest(KeySafetyReport report, Func<KeySafety, int> value) =>
        Named(report.Keys.OrderBy(value), value);

    // Shared keys of different clusters may have one name, and the worse of them speaks for it.
    private static Measurement<int>[] Named(IEnumerable<KeySafety> worstFirst, Func<KeySafety, int> value) =>
        [.. worstFirst.DistinctBy(key => key.Name).Take(MaxNamedKeys).Select(key => Measure(value(key), "key", key.Name))];

    private static Measurement<int> Measure(int value, string label, string text) =>
        new(value, new KeyValuePair<string, object?>(label, text));
}
