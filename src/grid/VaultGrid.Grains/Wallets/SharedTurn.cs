namespace VaultGrid.Grains.Wallets;

/// <summary>
/// A question to which each caller needs an answer from after its call. All who ask while one is under way share the next. Used on the
/// turns of one activation.
/// </summary>
internal sealed class SharedTurn<T>(Func<Task<T>> ask)
{
    private readonly Turns _turns = new();
    private Task<T>? _next;

    public Task<T> AskAsync() =>
        _next ??= _turns.TakeAsync(async () =>
        {
            await Task.Yield();
            _next = null;
            return await ask();
        });
}
