namespace VaultGrid.Grains;

internal static class TaskWaits
{
    /// <summary>Returns whether a task ends within a timeout. Neither cancels the task nor throws its exception.</summary>
    public static async Task<bool> EndsWithinAsync(this Task work, TimeSpan timeout, TimeProvider time, CancellationToken cancellationToken)
    {
        await work.WaitAsync(timeout, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        return work.IsCompleted;
    }
}
