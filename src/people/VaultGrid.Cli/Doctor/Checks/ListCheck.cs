using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Each member has taken the newest revocation lists. One that hasn't misses revocations, and stops when its own expire.</summary>
internal static class ListCheck
{
    private const string WayOut = "publish the newest lists, and run 'vaultgrid cluster sync'; it says why a node refuses them";

    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        var published = await site.Grid.GetAuthoritiesAsync(site.Run.Cancellation);
        var taken = published
            .Then(file => AuthorityBundle.ParsePem(file.Pem))
            .Then(bundle => site.Run.GridAuthorities.Take(bundle, site.Run.Now));
        return Finding.Of("the grid", taken, known =>
            site.Clusters.SelectMany(cluster =>
                Finding.Of(cluster.Name, cluster.Status, status =>
                    status
                        .Nodes.Where(node => node.Phase is "member" or "held" or "detached")
                        .Select(node => Judge(node, known, site.Run.Now))
                )
            )
        );
    }

    private static Finding Judge(NodeStatus node, TrustedAuthorities known, DateTimeOffset now)
    {
        if (node.Phase == "detached")
            return Finding.Down(node.Node);

        // Another cluster's list doesn't stop this node.
        var needed = known.Authorities.Where(authority => authority.Cluster is null || authority.Cluster == node.Node.Cluster).ToList();
        var newest = needed
            .Where(authority => known.EndedSince(authority) is null)
            .ToLookup(NameOf, authority => known.ListOf(authority)?.Number);
        var held = node
            .RevocationLists.Where(list => newest.Contains(list.Issuer))
            .GroupBy(list => list.Issuer, (_, same) => same.MaxBy(list => list.Number)!)
            .ToList();
        var subject = $"node {node.Node}";
        if (held.Count == 0 || held.Exists(list => list.NextUpdate < now))
            return Finding.Failed(subject, "its lists have expired, so it signs nothing", WayOut);
        return held.Exists(list => list.Number < newest[list.Issuer].Max())
            ? Finding.Warning(subject, "older lists than this client, so it may miss a revocation", WayOut)
            : Finding.Ok(subject, "the newest lists");
    }

    private static string NameOf(RoleCertificate authority) =>
        authority.Cluster is { } cluster ? $"{authority.Role.Name()}/{cluster}" : authority.Role.Name();
}
