namespace VaultGrid.Testing;

/// <summary>Polls for what happens in the background, and fails with its name if it doesn't happen in time.</summary>
public static class Wait
{
    /// <summary>A deadline that only a hang misses.</summary>
    public static readonly TimeSpan UsualPatience = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMilliseconds(100);

    /// <summary>Asks until it is so.</summary>
    /// <param name="what">Called on failure, so it can add what was seen last.</param>
    /// <param name="patience">The deadline: two minutes, unless the test claims a shorter one or waits for long work.</param>
    /// <param name="pause">Between two questions: 20 to 100 ms, unless a question is costly or its answer short-lived.</param>
    public static async Task UntilAsync(Func<string> what, Func<Task<bool>> isSo, TimeSpan? patience = null, TimeSpan? pause = null)
    {
        var clock = TestClock.Current;
        for (var started = clock.GetTimestamp(); !await isSo(); )
        {
            if (clock.GetElapsedTime(started) > (patience ?? UsualPatience))
                Assert.Fail($"not in time: {what()}");
            await Task.Delay(pause ?? PauseAfter(clock.GetElapsedTime(started)), clock, TestContext.Current.CancellationToken);
        }
    }

    /// <summary>Asks until it is so.</summary>
    public static Task UntilAsync(string what, Func<Task<bool>> isSo, TimeSpan? patience = null, TimeSpan? pause = null) =>
        UntilAsync(() => what, isSo, patience, pause);

    /// <summary>Asks until it is so.</summary>
    public static Task UntilAsync(string what, Func<bool> isSo, TimeSpan? patience = null, TimeSpan? pause = null) =>
        UntilAsync(what, () => Task.FromResult(isSo()), patience, pause);

    /// <summary>Asks until there is an answer, and returns it.</summary>
    public static async Task<T> ForAsync<T>(string what, Func<Task<T?>> ask, TimeSpan? patience = null)
        where T : class
    {
        T? answer = null;
        await UntilAsync(what, async () => (answer = await ask()) is not null, patience, TimeSpan.FromMilliseconds(100));
        return answer!;
    }

    /// <summary>Asks until nothing is wrong. A failure shows the last fault.</summary>
    public static Task WhileFaultyAsync<T>(string what, Func<Task<T?>> findFault, TimeSpan? patience = null, TimeSpan? pause = null)
        where T : class
    {
        T? fault = null;
        return UntilAsync(() => $"{what}: {fault}", async () => (fault = await findFault()) is null, patience, pause);
    }

    // Asking takes the processors from what is awaited, so a long wait asks less often.
    private static TimeSpan PauseAfter(TimeSpan waited) => new(Math.Clamp(waited.Ticks / 10, MinPause.Ticks, MaxPause.Ticks));
}
