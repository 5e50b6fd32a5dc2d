namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An answer of a chain's nodes that all accounts of a silo share. The question is put at most once in its life. Thread-safe.
/// </summary>
internal sealed class Recent<T>(Func<Task<T>> ask, TimeSpan life, TimeProvider time)
{
    private readonly Lock _lock = new();
    private Task<T>? _answer;
    private long _asked;

    public Task<T> GetAsync() => GetAsync(life);

    /// <summary>For a caller that takes an answer of another age.</summary>
    public Task<T> GetAsync(TimeSpan maxAge)
    {
        lock (_lock)
        {
            if (_answer is null || (_answer.IsCompleted && time.GetElapsedTime(_asked) >= maxAge))
            {
                // On the thread pool, because the answer outlives the grain that asked first.
                (_answer, _asked) = (Task.Run(ask), time.GetTimestamp());
            }

            return _answer;
        }
    }
}
