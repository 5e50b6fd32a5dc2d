using VaultGrid.Model.Json;

namespace VaultGrid.Node;

/// <summary>Judges the inner part's clock by the platforms' clocks, or else by the store's last cycle. Nobody's word sets it.</summary>
internal static class NodeClock
{
    public static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(5);

    public static bool IsWrong(TimeSpan skew) => skew.Duration() > Tolerance;

    /// <summary>How far the clock is ahead and a sentence that says so; zero and none where it is right.</summary>
    public static (TimeSpan Skew, string Fault) Check(NodeState state, DateTimeOffset now, CycleWork work)
    {
        var skew = work.ClockSkew ?? (now < state.LatestTime ? now - state.LatestTime : TimeSpan.Zero);
        var isWrong = IsWrong(skew);

        // Totals count as used up for a window after a restore. Dated by a clock that is behind, it would be over once that is set.
        if (state.RestoredAt is not null && !state.IsRestoreDated)
            (state.RestoredAt, state.IsRestoreDated) = (now, !isWrong && work.Parcels.Count > 0);
        if (!isWrong)
        {
            state.LatestTime = now;
            return (TimeSpan.Zero, "");
        }

        var direction = skew < TimeSpan.Zero ? "behind" : "ahead of";
        var measure = work.ClockSkew is null ? "its own last cycle" : "the platforms' clocks";
        return (skew, $"its clock says {UtcTime.Format(now)}, which is {InWords(skew.Duration())} {direction} {measure}");
    }

    private static string InWords(TimeSpan span) =>
        span.TotalHours < 2 ? $"{(int)Math.Round(span.TotalMinutes)} minutes"
        : span.TotalDays < 3 ? $"{(int)Math.Round(span.TotalHours)} hours"
        : $"{(int)Math.Round(span.TotalDays)} days";
}
