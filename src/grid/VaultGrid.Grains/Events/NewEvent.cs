namespace VaultGrid.Grains.Events;

/// <summary>An event that is to be stored in the commit of its change.</summary>
/// <param name="Type">Resource and change, such as <c>payment.final</c>.</param>
/// <param name="Account">The wallet account that it belongs to. Whoever sees the account sees the event.</param>
/// <param name="Version">Grows with each change of the resource, also across a restore of the database.</param>
/// <param name="Time">When the change was made.</param>
/// <param name="Body">The resource after the change.</param>
public sealed record NewEvent(string Type, string? Account, long Version, DateTimeOffset Time, EventBody Body)
{
    /// <summary>
    /// Names something that has only one event of this type. The event's id is derived from it, so it stays the same when the change is
    /// made again after a restore of the database.
    /// </summary>
    public string? OnceFor { get; init; }

    /// <summary>The start of an alarm, with the time for its version, which no restore of the database takes back.</summary>
    public static NewEvent AlarmRaised(string? account, DateTimeOffset time, AlarmNotice alarm) =>
        AlarmRaised(account, time.ToUnixTimeMilliseconds(), time, alarm);

    /// <summary>The same for the end of an alarm.</summary>
    public static NewEvent AlarmCleared(string? account, DateTimeOffset time, AlarmNotice alarm) =>
        AlarmCleared(account, time.ToUnixTimeMilliseconds(), time, alarm);

    /// <summary>The start of an alarm.</summary>
    public static NewEvent AlarmRaised(string? account, long version, DateTimeOffset time, AlarmNotice alarm) =>
        new("alarm.raised", account, version, time, new EventBody { Alarm = alarm });

    /// <summary>The end of an alarm.</summary>
    public static NewEvent AlarmCleared(string? account, long version, DateTimeOffset time, AlarmNotice alarm) =>
        new("alarm.cleared", account, version, time, new EventBody { Alarm = alarm });
}
