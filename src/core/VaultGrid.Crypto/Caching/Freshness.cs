namespace VaultGrid.Crypto;

/// <summary>How old a result the caller of a <see cref="SharedCall{T}"/> accepts. A result's age counts from its call's start.</summary>
public readonly struct Freshness
{
    /// <summary>
    /// A shared call's result reflects every change made before the caller asked. Callers that arrive during a call wait for its end, and
    /// share the next call.
    /// </summary>
    public static Freshness StartedAfterNow => new() { Rule = FreshnessRule.StartedAfterNow };

    /// <summary>Joins the call in flight, which may miss a change that the caller has just made. Never reuses a finished call.</summary>
    public static Freshness InFlight => new() { Rule = FreshnessRule.InFlight };

    internal FreshnessRule Rule { get; private init; }

    internal TimeProvider? Time { get; private init; }

    internal TimeSpan Age { get; private init; }

    internal long Timestamp { get; private init; }

    /// <summary>
    /// Reuses a finished call that started less than <paramref name="age"/> ago. Joins a call in flight however old it is, so that calls
    /// to a slow server don't pile up.
    /// </summary>
    public static Freshness NoOlderThan(TimeSpan age, TimeProvider time) =>
        new()
        {
            Rule = FreshnessRule.NoOlderThan,
            Age = age,
            Time = time,
        };

    /// <summary>
    /// The first three callers in each period of <paramref name="age"/> start calls of their own, so light traffic never gets an old
    /// result. Further callers share that period's latest call.
    /// </summary>
    public static Freshness NoOlderThanUnderLoad(TimeSpan age, TimeProvider time) =>
        NoOlderThan(age, time) with
        {
            Rule = FreshnessRule.NoOlderThanUnderLoad,
        };

    /// <summary>Shares a call that started at or after a timestamp of <paramref name="time"/>. Doesn't wait for an older call.</summary>
    public static Freshness StartedSince(long timestamp, TimeProvider time) =>
        new()
        {
            Rule = FreshnessRule.StartedSince,
            Timestamp = timestamp,
            Time = time,
        };
}

// The strictest freshness rule is listed first, so that it is the enum's default value.
internal enum FreshnessRule
{
    StartedAfterNow,
    InFlight,
    NoOlderThan,
    NoOlderThanUnderLoad,
    StartedSince,
}
