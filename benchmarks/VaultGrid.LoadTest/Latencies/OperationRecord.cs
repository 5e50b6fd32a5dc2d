using System.Collections.Concurrent;

namespace VaultGrid.LoadTest;

/// <summary>What came of the calls of one kind.</summary>
internal sealed class OperationRecord(Operation operation)
{
    private readonly ConcurrentDictionary<(string Code, string? Reason), (Failure First, long Count)> _failures = [];

    public Operation Operation => operation;

    /// <summary>How long the calls that succeeded took.</summary>
    public Histogram Latencies { get; } = new();

    /// <summary>How many calls were refused with each code and reason, and the first of them; the most frequent first.</summary>
    public IEnumerable<(Failure First, long Count)> Failures => _failures.Values.OrderByDescending(same => same.Count);

    public long Succeeded => Latencies.Count;

    public long Refused => _failures.Values.Sum(same => same.Count);

    public void Add(Failure? failure, TimeSpan latency)
    {
        if (failure is null)
            Latencies.Add(latency);
        else
            _failures.AddOrUpdate((failure.Code, failure.Reason), (failure, 1), (_, same) => (same.First, same.Count + 1));
    }
}
