using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Every policy still has its quorum after one administrator is lost.</summary>
internal static class QuorumCheck
{
    private const string OfKey = "add an administrator with 'vaultgrid key policy'";

    public static IEnumerable<Finding> Examine(SiteSurvey site) =>
        [.. site.Clusters.SelectMany(OfCluster), .. site.EachKeyPolicy((subject, policy) => [Judge(subject, policy, OfKey)])];

    private static IEnumerable<Finding> OfCluster(ClusterSurvey cluster)
    {
        var admins = cluster.IsVerified ? cluster.Verified!.Value.Value.Admins : cluster.Records.Then(NewestAdmins);
        return Finding.Of(cluster.Name, admins, policy =>
            [Judge(cluster.Name, policy, "add an administrator with 'vaultgrid request new change-admins'").From(cluster.Source)]
        );
    }

    private static Outcome<KeyPolicy> NewestAdmins(ClusterRecords records) =>
        records
            .Policies.Concat(records.Records.Select(record => record.Document))
            .Select(document => KeyPolicy.Parse(document.Span).Is(out var policy, out _) ? policy : null)
            .Where(policy => policy?.KeyId == KeyId.Provisioning)
            .MaxBy(policy => policy!.Number)
            is { } newest
            ? newest
            : new Refusal(RefusalCode.PhaseRefused, "no node is provisioned");

    private static Finding Judge(string subject, KeyPolicy policy, string wayOut) =>
        policy.Admins.Length > policy.Quorum
            ? Finding.Ok(subject, "an administrator to spare")
            : Finding.Warning(subject, $"a quorum of {policy.Quorum} of {policy.Admins.Length}, which one lost key ends for good", wayOut);
}
