using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Safety;

/// <summary>The feed's events about the safety of keys. Pure.</summary>
internal static class SafetyEvents
{
    /// <summary>One for each key that is new or has another state, margin or backup, and one for each that is no longer listed.</summary>
    public static IReadOnlyList<NewEvent> Between(IReadOnlyList<KeySafety> announced, IReadOnlyList<KeySafety> found, DateTimeOffset now) =>
        [
            .. announced.ExceptBy(found.Select(key => key.Key), key => key.Key).Select(key => Of("removed", key, now)),
            .. found.ExceptBy(announced.Select(StandingOf), StandingOf).Select(key => Of(key.State, key, now)),
        ];

    private static NewEvent Of(string change, KeySafety key, DateTimeOffset now) =>
        new($"key.{change}", null, now.ToUnixTimeMilliseconds(), now, new EventBody { Key = key });

    private static (Hash256, string, int, string) StandingOf(KeySafety key) => (key.Key, key.State, key.Spare, key.Backup);
}
