namespace VaultGrid.Grains;

/// <summary>Has some of a reentrant grain's work done one after the other. Used on the turns of one activation.</summary>
internal sealed class GrainLock
{
    private Task _last = Task.CompletedTask;

    public Task<T> TakeAsync<T>(Func<Task<T>> work)
    {
        var next = AfterAsync(_last, work);
        _last = next;
        return next;
    }

    private static async Task<T> AfterAsync<T>(Task before, Func<Task<T>> work)
    {
        // What became of that one, its own caller hears.
        await before.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        return await work();
    }
}
