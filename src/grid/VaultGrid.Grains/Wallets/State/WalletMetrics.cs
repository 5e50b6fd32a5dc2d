using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;

namespace VaultGrid.Grains.Wallets;

/// <summary>Counts the moves of payments and deposits that this silo commits. Each count starts at zero, so the first shows.</summary>
public sealed class WalletMetrics : IHostedService
{
    internal const string Name = "VaultGrid.Wallet";

    private static readonly double[] SecondsUntilMined = [1, 2.5, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 14_400, 86_400];
    private static readonly string[] PaymentStates = [.. Enum.GetValues<PaymentState>().Select(state => state.Name())];
    private static readonly string[] DepositStates = ["seen", "final", "held", "lost"];

    private readonly long[] _payments = new long[PaymentStates.Length];
    private readonly long[] _deposits = new long[DepositStates.Length];
    private readonly Histogram<double> _untilMined;

    /// <summary>Registers the instruments.</summary>
    public WalletMetrics(IMeterFactory meters)
    {
        var meter = meters.Create(Name);
        meter.CreateObservableCounter(
            "vaultgrid.payments",
            () => Measure(PaymentStates, _payments),
            "{payment}",
            "Payments that have come into a state."
        );
        meter.CreateObservableCounter(
            "vaultgrid.deposits",
            () => Measure(DepositStates, _deposits),
            "{deposit}",
            "Deposits that were announced as seen, final, held or lost."
        );
        _untilMined = meter.CreateHistogram(
            "vaultgrid.payments.mined.duration",
            "s",
            "The time from a payment's order until the wallet has found it in a block.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = SecondsUntilMined }
        );
    }

    Task IHostedService.StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    Task IHostedService.StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    internal void CountPayment(Payment? before, Payment after)
    {
        Count(PaymentStates, _payments, after.State.Name());
        if (before is { Receipt: null } && after.Receipt is not null)
            _untilMined.Record((after.Changed - after.Ordered).TotalSeconds, new KeyValuePair<string, object?>("chain", after.Chain));
    }

    internal void CountDeposits(IEnumerable<string> eventTypes)
    {
        const string Prefix = "deposit.";
        foreach (var type in eventTypes.Where(type => type.StartsWith(Prefix, StringComparison.Ordinal)))
            Count(DepositStates, _deposits, type[Prefix.Length..]);
    }

    private static void Count(string[] states, long[] counts, string state)
    {
        if (Array.IndexOf(states, state) is >= 0 and var index)
            Interlocked.Increment(ref counts[index]);
    }

    private static IEnumerable<Measurement<long>> Measure(string[] states, long[] counts) =>
        states.Zip(counts, (state, count) => new Measurement<long>(count, new KeyValuePair<string, object?>("state", state)));
}
