namespace VaultGrid.Crypto;

/// <summary>Coalesces concurrent calls into one ("single flight"). Each caller states its <see cref="Freshness"/>. Thread-safe.</summary>
public sealed class SharedCall<T> : SharedCallBase<Task<T>>
{
    /// <summary>
    /// Coalesces concurrent calls into one, and reuses a finished call only if its result satisfies the caller's predicate.
    /// </summary>
    public Task<T> RunAsync(Func<Task<T>> call, Freshness freshness, Func<T, bool> reuseIf) =>
        JoinOrStart(call, freshness, finished => finished.IsCompletedSuccessfully && reuseIf(finished.Result));

    private protected override Task<T> Unwrap(Task<Task<T>> starting) => starting.Unwrap();
}

/// <summary>A <see cref="SharedCall{T}"/> for work without a result.</summary>
public sealed class SharedCall : SharedCallBase<Task>
{
    private protected override Task Unwrap(Task<Task> starting) => starting.Unwrap();
}
