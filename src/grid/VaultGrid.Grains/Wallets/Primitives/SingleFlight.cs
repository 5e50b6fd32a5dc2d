namespace VaultGrid.Grains.Wallets;

/// <summary>
/// A question to which each caller needs an answer from after its call. All who ask while one is under way share the next. Used on the
/// turns of one activation.
/// </summary>
internal sealed class SingleFlight<T>(Func<Task<T>> ask)
{
    private readonly GrainLock _lock = new();
    private Task<T>? _next;

    public Task<T> AskAsync() =>
        _next ??= _lock.TakeAsync(async () =>
        {
            await Task.Yield();
            _next = null;
            return await ask();
        });
}
