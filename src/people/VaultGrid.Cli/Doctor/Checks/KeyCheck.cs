using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Whoever should hold a key has it, in its newest form.</summary>
internal static class KeyCheck
{
    private const string Whole = "up to date at every holder";

    private static readonly TimeSpan Notice = TimeSpan.FromDays(35);

    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        List<Finding> findings = [.. site.Clusters.SelectMany(Copies), .. site.EachSharedKey(Shares), .. site.EachLineage(Domains)];
        foreach (var key in site.SharedKeys.Is(out var shared, out _) ? shared : [])
        {
            var evidence = await site.Grid.SharedKeys.GetEvidenceAsync(key.Key, site.Run.Cancellation);
            findings.AddRange(Finding.Of(SiteSurvey.NameOf(key), evidence, proof => Votes(key, proof.Certified, site.Run.Now)));
        }

        return findings;
    }

    /// <summary>
    /// A version's votes carry the certificates of its ceremony, and renewing a node's doesn't reach them. Enclaves take the version only
    /// while f + 1 of those are valid.
    /// </summary>
    public static IEnumerable<Finding> Votes(SharedKeyStatus key, ReadOnlyMemory<byte> certified, DateTimeOffset now)
    {
        const string WayOut = "renew its holders' certificates, have 'vaultgrid hsm refresh' approved, and back it up (docs/hsm.md)";
        var reader = new WireReader(certified.Span);
        var end = CertifiedVersion
            .Read(ref reader)
            .Votes.Select(vote => RoleCertificate.Parse(vote.Certificate.Span).Is(out var voter, out _) ? voter.NotAfter : default)
            .OrderDescending()
            .ElementAtOrDefault(key.Faulty);
        var (subject, cause) = (SiteSurvey.NameOf(key), $"no share can be restored, and no holder replaced, after {UtcTime.Format(end)}");
        return end < now ? [Finding.Failed(subject, cause, WayOut)]
            : end < now + Notice ? [Finding.Warning(subject, cause, WayOut)]
            : [];
    }

    private static IEnumerable<Finding> Copies(ClusterSurvey cluster) => Finding.Of(cluster.Name, cluster.Status, status =>
        {
            // A node that is down counts with what it last reported.
            var held = status.Nodes.SelectMany(node => node.Keys, (node, key) => (node.Node, key.Key, key.Policy)).ToHashSet();
            var members = cluster.Members.Value;
            var down = status.Nodes.Where(node => node.Phase == "detached").Select(node => node.Node).Intersect(members);
            return cluster
                .EachKey(key => [Copy(key, [.. members.Where(node => !held.Contains((node, key.Key, key.Policy)))], members.Length)])
                .Concat(down.Select(Finding.Down));
        });

    private static Finding Copy(KeyStatus key, NodeId[] lacking, int members) =>
        lacking is [] ? Finding.Ok(ClusterSurvey.NameOf(key), Whole)
        : lacking.Length == members
            ? Finding.Failed(ClusterSurvey.NameOf(key), "no member has it", "run 'vaultgrid key restore' (docs/backup.md)")
        : Finding.Warning(
            ClusterSurvey.NameOf(key),
            $"missing, or under an older policy, on {string.Join(", ", lacking)}",
            $"start those nodes, and run 'vaultgrid cluster sync {key.Cluster}'"
        );

    private static IEnumerable<Finding> Shares(SharedKeyStatus key)
    {
        const string WayOut = "start the holders that are silent, and run 'vaultgrid hsm repair' for the others (docs/hsm.md)";
        var subject = SiteSurvey.NameOf(key);
        var lacking = key.Holders.Where(holder => holder.State != "held").Select(holder => $"{holder.Node} is {holder.State}").ToList();
        if (lacking.Count == 0)
            yield return Finding.Ok(subject, Whole);
        else if (key.Holders.Count - lacking.Count > key.Faulty)
            yield return Finding.Warning(subject, $"share of {string.Join(", ", lacking)}", WayOut);
        else
            yield return Finding.Failed(subject, $"too few shares to sign: {string.Join(", ", lacking)}", WayOut);
        if (key.IsRefreshDue)
            yield return Finding.Warning(subject, "its policy's refresh is due", "run 'vaultgrid hsm refresh' (docs/hsm.md)");
    }

    private static Finding Domains(string subject, ChainStatus lineage) =>
        lineage.Behind == 0
            ? Finding.Ok(subject, Whole)
            : Finding.Warning(
                subject,
                $"{lineage.Behind} Domains are under an older Trust",
                "run 'vaultgrid trust rewrap' (docs/domains.md)"
            );
}
