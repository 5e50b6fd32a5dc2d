namespace VaultGrid.LoadTest;

/// <summary>Counts a run's payments, and the transfers that it only signs: enclaves charge and remember both.</summary>
internal sealed class PaymentBound(int? asked)
{
    private long _count;

    public int Most { get; } = asked ?? 10_000;

    /// <summary>The next number, from 1; null once the run has made as many as it may.</summary>
    public long? Take() => Interlocked.Increment(ref _count) is var number && number <= Most ? number : null;
}
