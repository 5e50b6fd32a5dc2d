namespace VaultGrid.Crypto;

/// <summary>
/// Counts the costly work of the whole process, so that tests can hold an operation to a budget. Counting begins with the first
/// <see cref="Read"/>, which no server calls. Safe for use from any thread.
/// </summary>
public static class WorkMeter
{
    private static long[]? _counts;

    /// <summary>The amount so far. Take the difference of two readings.</summary>
    public static long Read(Metered work)
    {
        var counts = LazyInitializer.EnsureInitialized(ref _counts, () => new long[Enum.GetValues<Metered>().Length]);
        return Interlocked.Read(ref counts[(int)work]);
    }

    /// <summary>Counts work, if anybody reads.</summary>
    public static void Add(Metered work, long amount = 1)
    {
        if (Volatile.Read(ref _counts) is { } counts)
            Interlocked.Add(ref counts[(int)work], amount);
    }
}
