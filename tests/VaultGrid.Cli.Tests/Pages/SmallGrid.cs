using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>
/// A page marked <c>small</c> shows the shared key, and is about something that every key does alike. Three enclaves and a key generation
/// for each would be dear, so it runs with a copied key. <c>SOAK=1</c> runs it as written.
/// </summary>
internal static partial class SmallGrid
{
    private static readonly bool IsSoak = Environment.GetEnvironmentVariable("SOAK") == "1";

    private static readonly (string Shared, string Copied)[] Differences =
    [
        ("--custody shared --holders 1/1,1/2,1/3", "--cluster 1"),
        ("key open shares/*", "key open shares --node 1/1"),
        ("backup verify shares/*", "backup verify shares --node 1/1"),
        ("offering treasury: shared", "offering treasury: copied"),
        ("ready  1/1,1/2,1/3", "ready  1/1"),
    ];

    /// <summary>True where the tests have to bring up the grid of docs/start/first-payment.md for the page.</summary>
    public static bool NeedsSharedKey(Page page) => IsSoak && page.Needs("small") is not null;

    public static Page Fit(Page page)
    {
        if (IsSoak || page.Needs("small") is null)
            return page;
        var text = Differences.Aggregate(page.Text, (fitted, each) => fitted.Replace(each.Shared, each.Copied, StringComparison.Ordinal));
        text = GridUp().Replace(text, "$1--nodes 1");
        return page with { Text = Account().Replace(text, "m/$1'/$2'/$3'") };
    }

    [GeneratedRegex("((?:grid up|<!-- up:) .*)--custody shared")]
    private static partial Regex GridUp();

    [GeneratedRegex(@"m/(44|84)/(60|0)/(\d|\*)")]
    private static partial Regex Account();
}
