namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Counts the approvals of a request across sites, each by its own site's policy. It keeps a request from being begun by too few sites;
/// only the holders decide.
/// </summary>
/// <param name="request">The request.</param>
/// <param name="holders">The key's holders; for a creation or a restore, the new ones.</param>
/// <param name="sites">Its sites, each with its policy; null for one that this site has not seen.</param>
internal sealed class SiteTally(Request request, HolderSet holders, IReadOnlyList<(RequestSite Site, KeyPolicy? Policy)> sites)
{
    /// <summary>True where the sites that have their quorum are enough.</summary>
    public bool AreEnough(ImmutableArray<PolicyAdmin> approvers) => AreEnoughWithout(Lacking(approvers).Select(part => part.Cluster));

    /// <summary>True where the request could be carried out without the approval of these clusters.</summary>
    public bool AreEnoughWithout(IEnumerable<ClusterId> clusters)
    {
        var without = clusters.ToHashSet();
        return SiteApprovals.AreEnough(request, holders, cluster => !without.Contains(cluster));
    }

    /// <summary>The clusters whose site lacks its quorum.</summary>
    public ImmutableArray<ClusterPart> Lacking(ImmutableArray<PolicyAdmin> approvers) =>
        [
            .. Shortfalls(approvers)
                .SelectMany(
                    one => one.Site.Clusters,
                    (one, cluster) => new ClusterPart(cluster, null, Refused.Of(new Refusal(RefusalCode.ApprovalQuorum, one.Words)))
                ),
        ];

    /// <summary>The refusal of too few approvals, which names each site that lacks its quorum.</summary>
    public Refusal Refuse(ImmutableArray<PolicyAdmin> approvers) =>
        new(
            RefusalCode.ApprovalQuorum,
            $"too few sites have approved ({Needed()}): {string.Join("; ", Shortfalls(approvers).Select(one => $"{one.Site}: {one.Words}"))}"
        );

    private string Needed()
    {
        return request switch
        {
            RestoreShareRequest restore => $"it takes the site of node {restore.Node}",
            RestoreSharedKeyRequest restore =>
                $"it takes the sites of {Of(holders)} holders, with those of {string.Join(", ", restore.Dealers)}",
            ReshareKeyRequest reshare => $"it takes the sites of {Of(holders)} old holders and of {Of(reshare.Holders)} new ones",
            _ => $"it takes the sites of {Of(holders)} holders",
        };

        string Of(HolderSet set) =>
            SiteApprovals.HoldersNeeded(request, set) is var needed && needed < set.Nodes.Length
                ? $"{needed} of the {set.Nodes.Length}"
                : $"all {needed}";
    }

    // Approvers whom no known policy lists may be the quorum of a site whose policy is not known.
    private IEnumerable<(RequestSite Site, string Words)> Shortfalls(ImmutableArray<PolicyAdmin> approvers)
    {
        var hasOthers = approvers.Any(admin => !sites.Any(one => one.Policy?.Lists(admin) is true));
        foreach (var (site, policy) in sites)
        {
            if (policy is null && !hasOthers)
                yield return (site, "no approvals");
            if (policy is null)
                continue;
            var given = ApprovalCheck.WhoCounts([.. approvers.Where(policy.Lists)], policy).Length;
            if (given < policy.Quorum)
                yield return (site, $"{given} of {policy.Quorum} approvals");
        }
    }
}
