using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// Compares a request that gives out shares with the reader's pins. Whoever writes a request chooses what it calls a site.
/// </summary>
internal static class PinnedSites
{
    private static readonly SummaryLine Unchecked = new(
        SummaryLine.WarningLabel,
        "what it says of the sites was not checked: that takes pins of all sites (--pins)"
    );

    /// <summary>
    /// A warning for each site that the request joins with another, or divides; without such pins, that nothing was compared.
    /// </summary>
    public static IReadOnlyList<SummaryLine> Warnings(Invocation run, Request request)
    {
        if (!(request is GenerateKeyRequest or RepairShareRequest || request.IsResharing()) || request.Clusters is not { } clusters)
            return [];
        if (run.Pins?.Current is not { HasSeveralSites: true } pins)
            return request.Policies is null ? [] : [Unchecked];

        var joined = SiteApprovals
            .SitesOf(request)
            .Where(site => pins.CountSites(site.Clusters) > 1)
            .Select(site =>
                $"it names the same administrators for {site}, which your pins know as several sites: it may bypass the others"
            );
        var divided = clusters
            .All.GroupBy(cluster => clusters.All.First(other => pins.CountSites([cluster, other]) == 1))
            .Where(site => site.DistinctBy(request.PolicyOf).Count() > 1)
            .Select(site => $"your pins know clusters {string.Join(", ", site)} as one site, and it shows several: add up their shares");
        return [.. joined.Concat(divided).Select(text => new SummaryLine(SummaryLine.WarningLabel, text))];
    }
}
