using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>The site answers this client, and reaches the other sites.</summary>
internal static class GridCheck
{
    public static IEnumerable<Finding> Examine(SiteSurvey site) =>
        (site.Status.Sites ?? []).Select(Judge).Prepend(Finding.Ok("the relay", "answers this client").From(Source.Local));

    public static Finding Silent(Refusal refusal) =>
        Finding.Failed("the relay", refusal.Detail, Hints.For(refusal) ?? "read the relay's log").From(Source.Local);

    private static Finding Judge(SiteStatus other) =>
        other.State switch
        {
            "reachable" => Finding.Ok($"site {other.Name}", "reachable"),
            "unreachable" => Finding.Warning(
                $"site {other.Name}",
                $"unreachable: {other.Problem}",
                "tell its operators: its holders count among the f until it is back (docs/more/sites.md)"
            ),
            _ => Finding.Unchecked($"site {other.Name}", "not asked yet", "try again in a minute"),
        };
}
