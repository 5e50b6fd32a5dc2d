using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Whoever should hold a key has it, in its newest form, and nobody else keeps a share.</summary>
internal static class KeyCheck
{
    private const string Whole = "up to date at every holder";

    public static IEnumerable<Finding> Examine(SiteSurvey site) =>
        [
            .. site.EachKeySafety(Missing),
            .. site.EachKeySafety(Frozen),
            .. site.Clusters.SelectMany(cluster => Copies(site, cluster)),
            .. site.EachSharedKey(key => site.IsMissing(key.Key) ? [] : Shares(site, key)),
            .. OldShares(site),
            .. site.EachLineage(Domains),
        ];

    private static Finding? Missing(string subject, KeySafetyStatus key) =>
        key is { State: KeySafetyStates.Missing, HoldersRemedy: { } remedy } ? Finding.Failed(subject, key.HoldersSummary, remedy) : null;

    private static Finding? Frozen(string subject, KeySafetyStatus key) =>
        key.Freezes is { } freezes
            ? Finding.Warning(
                subject,
                $"frozen: {string.Join("; ", freezes.Select(KnownFreezes.Describe))}",
                "once the cause is mended, have the quorum approve 'vaultgrid key unfreeze' (docs/operate/emergencies.md)"
            )
            : null;

    private static IEnumerable<Finding> Copies(SiteSurvey site, ClusterSurvey cluster) => Finding.Of(cluster.Name, cluster.Status, status =>
        {
            // A node that is down counts with what it last reported.
            var held = status.Nodes.SelectMany(node => node.Keys, (node, key) => (node.Node, key.Key, key.Policy)).ToHashSet();
            var members = cluster.Members.Value;
            var down = status.Nodes.Where(node => node.Phase == "detached").Select(node => node.Node).Intersect(members);
            return cluster
                .EachKey(key =>
                    site.IsMissing(key.Key) ? [] : [Copy(key, [.. members.Where(node => !held.Contains((node, key.Key, key.Policy)))])]
                )
                .Concat(down.Select(Finding.Down));
        });

    private static Finding Copy(KeyStatus key, NodeId[] lacking) =>
        lacking is []
            ? Finding.Ok(ClusterSurvey.NameOf(key), Whole)
            : Finding.Warning(
                ClusterSurvey.NameOf(key),
                $"missing, or under an older policy, on {string.Join(", ", lacking)}",
                $"start those nodes, and run 'vaultgrid cluster sync {key.Cluster}'"
            );

    private static IEnumerable<Finding> Shares(SiteSurvey site, SharedKeyStatus key)
    {
        const string WayOut = "start the holders that are silent, and run 'vaultgrid hsm repair' for the others (docs/more/keys.md)";
        var subject = SiteSurvey.NameOf(key);
        var lacking = key.Holders.Where(holder => holder.State != "held").Select(holder => $"{holder.Node} is {holder.State}").ToList();
        if (lacking is [])
            yield return Finding.Ok(subject, Whole);
        else if (KeySafetyText.ExplainSilence(key, site.Safety) is { HoldersRemedy: { } remedy } verdict)
            yield return Finding.Warning(subject, verdict.HoldersSummary, remedy);
        else
            yield return Finding.Warning(subject, $"share of {string.Join(", ", lacking)}", WayOut);

        if (key.Binding is { } binding)
            yield return Bound(subject, binding);
        else if (key.IsRefreshDue)
            yield return Finding.Warning(subject, "its policy's refresh is due", "run 'vaultgrid hsm refresh' (docs/more/keys.md)");
    }

    // A former holder erases its share for a version that it can verify. The proof may be lost with the database.
    private static IEnumerable<Finding> OldShares(SiteSurvey site)
    {
        var keepers = site
            .Clusters.SelectMany(cluster => cluster.Status.Is(out var status, out _) ? status.Nodes : [])
            .Where(node => node.Phase != "retired")
            .SelectMany(node => node.Keys, (node, held) => (node.Node, held.Key))
            .ToLookup(held => held.Key, held => held.Node);
        return site.EachSharedKey(key =>
            from node in keepers[key.Key].Except(key.Holders.Select(holder => holder.Node))
            select Finding.Warning(
                SiteSurvey.NameOf(key),
                $"node {node} has left the holders, and still has a share",
                "start the node; if this lasts, keep its disk, since the grid may be behind, and see docs/more/keys.md"
            )
        );
    }

    private static Finding Bound(string subject, BindingStatus binding)
    {
        var cause = BindingText.Cause(binding);
        var wayOut = $"{BindingText.WayOut(binding)} (docs/more/keys.md)";
        return binding.CanEnd ? Finding.Warning(subject, cause, wayOut) : Finding.Failed(subject, cause, wayOut);
    }

    private static Finding Domains(string subject, ChainStatus lineage) =>
        lineage.Behind == 0
            ? Finding.Ok(subject, Whole)
            : Finding.Warning(
                subject,
                $"{lineage.Behind} Domains are under an older Trust",
                "run 'vaultgrid trust rewrap' (docs/more/domains.md)"
            );
}
