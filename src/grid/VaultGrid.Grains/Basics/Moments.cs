namespace VaultGrid.Grains;

/// <summary>Times by which the newest of several reports is known.</summary>
internal static class Moments
{
    /// <summary>Now, or what was told before where the clock was put back since: news must not look old.</summary>
    public static DateTimeOffset NotBefore(this DateTimeOffset now, DateTimeOffset told) => now > told ? now : told;

    /// <summary>
    /// True where something happened less than so long ago. What lies as far ahead, since the clock was put back, is over too: else it
    /// would last until the clock is there again.
    /// </summary>
    public static bool IsWithin(this DateTimeOffset now, TimeSpan span, DateTimeOffset since) => (now - since).Duration() < span;
}
