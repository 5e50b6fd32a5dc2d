namespace VaultGrid.Agent.Ethereum;

/// <summary>A question whose answer serves all callers that came before it was asked. So a burst of calls asks once. Thread-safe.</summary>
internal sealed class SharedAnswer<T>(Func<Task<T>> ask, TimeProvider time)
{
    private readonly Lock _lock = new();
    private Task<T>? _answer;
    private long _asked;

    /// <summary>An answer to the question as it was asked at a timestamp, or later.</summary>
    public Task<T> GetAsync(long notBefore)
    {
        lock (_lock)
        {
            if (_answer is null || _asked < notBefore)
                (_asked, _answer) = (time.GetTimestamp(), Task.Run(ask));
            return _answer;
        }
    }

    /// <summary>An answer that is under way, or was asked for within that time.</summary>
    public Task<T> GetAsync(TimeSpan age)
    {
        lock (_lock)
            return _answer is { IsCompleted: false }
                ? _answer
                : GetAsync(time.GetTimestamp() - (long)(age.TotalSeconds * time.TimestampFrequency));
    }

    public void Forget()
    {
        lock (_lock)
            _answer = null;
    }
}
