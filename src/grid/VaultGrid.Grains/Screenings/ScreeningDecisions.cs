namespace VaultGrid.Grains.Screenings;

/// <summary>How a screening moves. Pure.</summary>
internal static class ScreeningDecisions
{
    // A caller can have a case opened again without end. The audit log has every verdict.
    private const int MaxEarlier = 32;

    // A caller who repeats a call must neither put it before a person again, nor get the screener's clearance instead.
    private static readonly TimeSpan ReviewersRefusalStanding = TimeSpan.FromDays(1);

    // Clocks differ, and a signature takes a moment: nothing takes a nonce on a clearance that is about to be old.
    private static readonly TimeSpan Freshness = VerdictStatement.Life - 2 * VerdictStatement.Skew;

    /// <summary>A verdict answers whoever asks this soon after it, so that a caller who repeats a call hears it.</summary>
    public static TimeSpan Standing { get; } = TimeSpan.FromMinutes(1);

    /// <summary>True where all its screeners have cleared it lately.</summary>
    public static bool IsFresh(this Screening screening, DateTimeOffset now) =>
        screening.State == ScreeningState.Cleared && screening.Verdicts.All(verdict => now - verdict.Time < Freshness);

    /// <summary>True where it was decided, and too long before somebody asked.</summary>
    public static bool IsFromBefore(this Screening screening, DateTimeOffset asked) =>
        screening.State != ScreeningState.Waiting && screening.Verdicts[^1].Time < asked - StandingOf(screening.Verdicts[^1]);

    /// <summary>True where this signer's verdict is still wanted. Only administrators take a refusal back, and only a deposit's.</summary>
    public static bool Awaits(this Screening screening, GivenVerdict verdict) =>
        verdict switch
        {
            _ when verdict.Freeze != screening.LastFreeze() => false,
            _ when IsOfAdmin(verdict) => verdict.Clears ? screening.Holds() : screening.State == ScreeningState.Refused,
            { Measure: DepositMeasure.Block } => screening.State is ScreeningState.Waiting or ScreeningState.Refused,
            { Measure: DepositMeasure.Freeze } => screening.State is ScreeningState.Cleared or ScreeningState.Released,
            { IsReview: true } => screening.State is ScreeningState.Waiting or ScreeningState.Frozen,
            _ => screening.State == ScreeningState.Waiting && screening.Verdicts.All(other => other.By != verdict.By),
        };

    /// <summary>True for the verdict of a reviewer or an administrator, which nobody would give again by themselves.</summary>
    public static bool IsOfPerson(this GivenVerdict verdict) => verdict.IsReview || IsOfAdmin(verdict);

    /// <summary>A screening that begins anew, with the verdicts of the one before as its history.</summary>
    public static Screening After(this Screening screening, Screening? before) =>
        before is null ? screening : screening with { Earlier = [.. (before.Earlier ?? []).Concat(before.Verdicts).TakeLast(MaxEarlier)] };

    /// <summary>A payment's screening with one more verdict.</summary>
    public static Screening With(this Screening screening, GivenVerdict verdict)
    {
        // A person takes hours, and by then the clearance of one of several screeners is too old to be brought along.
        if (verdict.IsReview && !screening.Verdicts.IsEmpty)
            screening = screening.After(screening) with { Verdicts = [] };
        var verdicts = screening.Verdicts.Add(verdict);
        var isWhole = verdict.IsReview || screening.Screeners.All(name => verdicts.Any(one => one.By == $"client/{name}"));
        return screening with
        {
            Verdicts = verdicts,
            State =
                !verdict.Clears ? ScreeningState.Refused
                : isWhole ? ScreeningState.Cleared
                : ScreeningState.Waiting,
        };
    }

    /// <summary>A deposit's screening with one more verdict.</summary>
    public static Screening With(this Screening screening, GivenVerdict verdict, KeyPolicy policy)
    {
        if (verdict.Measure == DepositMeasure.Freeze)
            return screening.After(screening) with { State = ScreeningState.Frozen, Verdicts = [verdict] };
        var next = screening with
        {
            Verdicts = screening.Verdicts.RemoveAll(other => IsOfAdmin(other) && other.By == verdict.By).Add(verdict),
        };
        if (verdict.Measure == DepositMeasure.Block)
            return next with { State = ScreeningState.Blocked };
        if (!IsOfAdmin(verdict))
            return next with { State = verdict.Clears ? ScreeningState.Cleared : ScreeningState.Refused };
        return next.Clears(policy) ? next with { State = ScreeningState.Released } : next;
    }

    /// <summary>True where a sweeper will take its verdicts for a deposit's clearance.</summary>
    public static bool Clears(this Screening screening, KeyPolicy policy) =>
        DepositClearance.Holds(policy, screening.Verdicts.Select(one => (one.StatementOn(screening.Id), one.Certificate, one.Signature)));

    /// <summary>Why nothing is signed; null where it is cleared.</summary>
    public static Refusal? Hindrance(this Screening screening) =>
        screening.State == ScreeningState.Waiting ? ScreeningRefusals.Waits(screening.Screeners)
        : screening.Refuser() is { } refuser ? new Refusal(RefusalCode.ScreeningRefused, $"refused by {refuser.By}: {refuser.Reason}")
        : null;

    private static TimeSpan StandingOf(GivenVerdict verdict) =>
        verdict is { IsReview: true, Clears: false } ? ReviewersRefusalStanding : Standing;

    private static bool IsOfAdmin(GivenVerdict verdict) => verdict.By.StartsWith("admin/", StringComparison.Ordinal);
}
