using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Silo.Safety;

namespace VaultGrid.Grains.Tests.Safety;

public sealed class LimitInstrumentsTests
{
    [Fact]
    public void The_fullest_of_totals_that_look_alike_is_measured()
    {
        using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var meters = services.GetRequiredService<IMeterFactory>();
        var samples = new List<(string Gauge, object? Key, object? Total, double Value)>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (gauge, to) =>
        {
            if (gauge.Meter.Scope == meters)
                to.EnableMeasurementEvents(gauge);
        };
        listener.SetMeasurementEventCallback<double>(
            (gauge, value, labels, _) => samples.Add((gauge.Name, labels[0].Value, labels[1].Value, value))
        );
        listener.Start();
        var total = new TotalReport
        {
            Permit = "",
            OnFees = false,
            Unit = "ETH",
            Period = "1d",
            Total = "10",
            Spent = "1",
            Available = "9",
            Percent = 10,
            Frees = [],
        };
        var key = new KeyLimits
        {
            Key = default,
            KeyId = KeyId.Parse("funds"),
            Clusters = [],
            Silent = [],
            Totals = [total, total with { Percent = 80 }],
        };

        new LimitInstruments(meters).OnReport(new([key]));
        listener.RecordObservableInstruments();

        Assert.Equal(("vaultgrid.limits.used", "funds", "ETH in 1d", 0.8), Assert.Single(samples));
    }
}
