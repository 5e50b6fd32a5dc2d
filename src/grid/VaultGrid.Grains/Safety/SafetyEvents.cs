using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Safety;

/// <summary>The feed's events about the safety of keys. Pure.</summary>
internal static class SafetyEvents
{
    /// <summary>One for each key that is new, gone, or has another state, margin or backup, or a new lift or freeze.</summary>
    public static IReadOnlyList<NewEvent> Between(IReadOnlyList<KeySafety> announced, IReadOnlyList<KeySafety> found, DateTimeOffset now) =>
        [
            .. announced.ExceptBy(found.Select(key => key.Key), key => key.Key).Select(key => Of("removed", key, now)),
            .. found.ExceptBy(announced.Select(StandingOf), StandingOf).Select(key => Of(key.State, key, now)),
            .. found.IntersectBy(WithLifts(announced, found), key => key.Key).Select(key => Of("unfrozen", key, now)),
            .. found.IntersectBy(WithFurtherFreezes(found, announced), key => key.Key).Select(key => Of("frozen", key, now)),
        ];

    private static NewEvent Of(string change, KeySafety key, DateTimeOffset now) =>
        new($"key.{change}", null, now.ToUnixTimeMilliseconds(), now, new EventBody { Key = key });

    private static (Hash256, string, int, string) StandingOf(KeySafety key) => (key.Key, key.State, key.Spare, key.Backup);

    private static IEnumerable<Hash256> WithFurtherFreezes(IEnumerable<KeySafety> keys, IEnumerable<KeySafety> than) =>
        MarksOf(keys).Except(MarksOf(than)).Select(freeze => freeze.Key);

    // A freeze that a newer one has replaced has not ended.
    private static IEnumerable<Hash256> WithLifts(IEnumerable<KeySafety> before, IEnumerable<KeySafety> after) =>
        MarksOf(before)
            .ExceptBy(MarksOf(after).Select(freeze => (freeze.Key, freeze.Mark.Client)), freeze => (freeze.Key, freeze.Mark.Client))
            .Select(freeze => freeze.Key);

    private static IEnumerable<(Hash256 Key, FreezeMark Mark)> MarksOf(IEnumerable<KeySafety> keys) =>
        keys.SelectMany(key => key.Freezes?.All ?? []).Select(report => (report.Key, report.Mark()));
}
