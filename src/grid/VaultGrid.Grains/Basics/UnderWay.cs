namespace VaultGrid.Grains;

/// <summary>Work that an activation has under way at most once. Used on its turns.</summary>
internal static class UnderWay
{
    /// <summary>The work that is under way; where none is, or the last has ended, well or badly, it begins anew.</summary>
    /// <param name="last">Where the activation remembers it.</param>
    /// <param name="begin">Begins it.</param>
    public static TTask Share<TTask>(ref TTask? last, Func<TTask> begin)
        where TTask : Task => last is { IsCompleted: false } ? last : last = begin();

    /// <summary>Waits for work that goes on in any case. What it throws is left in it.</summary>
    public static async Task<bool> EndsWithinAsync(
        this Task work,
        TimeSpan patience,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        await work.WaitAsync(patience, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        return work.IsCompleted;
    }
}
