using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Expiries;

/// <summary>The feed's events about what expires.</summary>
internal static class ExpiryEvents
{
    /// <summary>One for each that has reached another stage, and one for each that is no longer due.</summary>
    public static IEnumerable<NewEvent> Between(IReadOnlyList<Expiry> announced, IReadOnlyList<Expiry> due, DateTimeOffset now) =>
        [
            .. announced.ExceptBy(due.Select(SubjectOf), SubjectOf).Select(expiry => Of("cleared", expiry, now)),
            .. due.ExceptBy(announced.Select(StandingOf), StandingOf).Select(expiry => Of(expiry.Stage, expiry, now)),
        ];

    public static NewEvent Renewed(Expiry old, DateTimeOffset now) => Of("renewed", old, now);

    private static NewEvent Of(string change, Expiry expiry, DateTimeOffset now) =>
        new($"expiry.{change}", null, now.ToUnixTimeMilliseconds(), now, new EventBody { Expiry = expiry }) { OnceFor = SubjectOf(expiry) };

    private static string SubjectOf(Expiry expiry) => $"{expiry.Kind} {expiry.Owner} {expiry.Serial} {expiry.Expires:O}";

    private static (string Subject, string Stage) StandingOf(Expiry expiry) => (SubjectOf(expiry), expiry.Stage);
}
