namespace VaultGrid.LocalGrid;

/// <summary>Work that is meant to go on for ever, side by side.</summary>
internal static class Together
{
    /// <summary>Starts the tasks, cancels all when one ends, and ends as that one did.</summary>
    public static async Task UntilFirstEndsAsync(Func<CancellationToken, IEnumerable<Task>> start, CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        List<Task> tasks = [.. start(end.Token)];
        var first = await Task.WhenAny(tasks).ConfigureAwait(false);
        await end.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first.ConfigureAwait(false);
    }
}
