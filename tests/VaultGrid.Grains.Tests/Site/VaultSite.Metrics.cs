using System.Diagnostics.Metrics;

namespace VaultGrid.Grains.Tests;

/// <content>What this site's silo measures. A plain listener would hear the silos of all tests in the process.</content>
internal sealed partial class VaultSite
{
    /// <summary>Hands on the measurements of these instruments until the listener is disposed.</summary>
    public MeterListener Listen<T>(MeasurementCallback<T> measured, params string[] instruments)
        where T : struct
    {
        var own = Service<IMeterFactory>();
        var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == own && instruments.Contains(instrument.Name))
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback(measured);
        listener.Start();
        return listener;
    }

    /// <summary>
    /// A gauge's values now, by its first label. Samples with the same label add up: a second instance of a service has its own gauge.
    /// </summary>
    public Dictionary<string, int> Gauge(string name)
    {
        var values = new Dictionary<string, int>();
        using var listener = Listen<int>(
            (_, value, tags, _) =>
            {
                var label = tags.IsEmpty ? "" : $"{tags[0].Value}";
                values[label] = values.GetValueOrDefault(label) + value;
            },
            name
        );
        listener.RecordObservableInstruments();
        return values;
    }
}
