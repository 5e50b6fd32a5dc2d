using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>By how much a count may outlast its period.</summary>
public static class LimitTimes
{
    private const int Steps = 32;

    private static readonly TimeSpan ClockDifference = TimeSpan.FromMinutes(3);

    /// <summary>The time between a refusal for lack of room and the signature for which room was made.</summary>
    public static TimeSpan WishLife { get; } = TimeSpan.FromMinutes(2);

    /// <summary>The longest time for which a holder notes an amount.</summary>
    public static TimeSpan MaxNoted(TimeSpan period) => period + (period / Steps) + WishLife + ClockDifference;

    /// <summary>When a small payment leaves: with all others of the same 32nd of a period, so that their sum has few steps.</summary>
    public static DateTimeOffset LeavesTogether(DateTimeOffset now, TimeSpan period)
    {
        var step = (long)period.TotalSeconds / Steps;
        return DateTimeOffset.FromUnixTimeSeconds((now.ToUnixTimeSeconds() + step - 1) / step * step) + period;
    }

    /// <summary>Reads a time to which a second can be added.</summary>
    internal static DateTimeOffset ReadTime(ref WireReader reader)
    {
        var time = reader.Time();
        if (time.Year == DateTimeOffset.MaxValue.Year)
            reader.Fail("a count without an end");
        return time;
    }
}
