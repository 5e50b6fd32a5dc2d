namespace VaultGrid.Node;

/// <summary>Times in the mailbox and the store.</summary>
internal static class TimeFields
{
    /// <summary>Whole seconds with a sign, up to 68 years.</summary>
    public static WireWriter Seconds(this WireWriter writer, TimeSpan span) =>
        writer.U32(unchecked((uint)(int)Math.Clamp(span.TotalSeconds, -int.MaxValue, int.MaxValue)));

    public static TimeSpan Seconds(this ref WireReader reader) => TimeSpan.FromSeconds(unchecked((int)reader.U32()));

    public static WireWriter OptionalTime(this WireWriter writer, DateTimeOffset? time) =>
        time is { } known ? writer.Flag(true).Time(known) : writer.Flag(false);

    public static DateTimeOffset? OptionalTime(this ref WireReader reader) => reader.Flag() ? reader.Time() : null;
}
