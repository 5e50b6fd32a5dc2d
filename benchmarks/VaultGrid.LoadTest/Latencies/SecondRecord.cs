namespace VaultGrid.LoadTest;

/// <summary>The calls that ended in one second.</summary>
internal sealed class SecondRecord
{
    private long _refused;

    /// <summary>How long those that succeeded took.</summary>
    public Histogram Latencies { get; } = new();

    public long Succeeded => Latencies.Count;

    public long Refused => Interlocked.Read(ref _refused);

    public void Add(Failure? failure, TimeSpan latency)
    {
        if (failure is null)
            Latencies.Add(latency);
        else
            Interlocked.Increment(ref _refused);
    }
}
