using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>No policy lists a revoked administrator, and each still has its quorum after one more is lost.</summary>
internal static class QuorumCheck
{
    private const string OfKey = "add an administrator with 'vaultgrid key policy'";

    public static IEnumerable<Finding> Examine(SiteSurvey site) => Finding.Of("revoked administrators", site.RevokedAdmins, page =>
        {
            var revoked = page.Items.Select(admin => admin.Key).ToList();
            return
            [
                .. site.Clusters.SelectMany(cluster => OfCluster(cluster, revoked)),
                .. site.EachKeyPolicy((subject, policy) => [Judge(subject, new(policy, revoked), OfKey)]),
            ];
        });

    private static IEnumerable<Finding> OfCluster(ClusterSurvey cluster, List<Hash256> revoked)
    {
        var admins = cluster.IsVerified ? cluster.Verified!.Value.Value.Admins : cluster.Records.Then(NewestAdmins);
        return Finding.Of(cluster.Name, admins, policy =>
            [
                Judge(cluster.Name, new(policy, revoked), "add an administrator with 'vaultgrid request new change-admins'")
                    .From(cluster.Source),
            ]
        );
    }

    public static Outcome<KeyPolicy> NewestAdmins(ClusterRecords records) =>
        records
            .Policies.Concat(records.Records.Select(record => record.Document))
            .Select(document => KeyPolicy.Parse(document.Span).Is(out var policy, out _) ? policy : null)
            .Where(policy => policy?.KeyId == KeyId.Provisioning)
            .MaxBy(policy => policy!.Number)
            is { } newest
            ? newest
            : new Refusal(RefusalCode.PhaseRefused, "no node is provisioned");

    private static Finding Judge(string subject, PolicyApprovers approvers, string wayOut) =>
        approvers switch
        {
            { Problem: null } => Finding.Ok(subject, "an administrator to spare"),
            { HasQuorum: false } => Finding.Failed(
                subject,
                approvers.Problem,
                "open a backup, and move the funds to a new key (docs/operate/recovery.md)"
            ),
            _ => Finding.Warning(subject, approvers.Problem, approvers.Revoked is [] ? wayOut : Ca.QuorumWarnings.WayOut),
        };
}
