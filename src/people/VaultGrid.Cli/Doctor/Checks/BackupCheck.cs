using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Each key has a tested backup for its policy in force. The grid decides what is enough.</summary>
internal static class BackupCheck
{
    public static IEnumerable<Finding> Examine(SiteSurvey site)
    {
        var listed = site.Clusters.Where(cluster => cluster.Keys.Refusal is null).SelectMany(cluster => cluster.Keys.Value);
        var barred = listed.Where(AllowsNoBackup).Select(key => key.Key).ToHashSet();
        var judged = site.EachKeySafety(
            (subject, key) =>
                barred.Contains(key.Key)
                    ? Finding.Failed(subject, "a quorum of one, which allows no backup", "raise the quorum with 'vaultgrid key policy'")
                    : Judge(subject, key)
        );
        return judged.Concat(ExamineRecovery(site));
    }

    public static IEnumerable<Finding> ExamineDomains(SiteSurvey site) =>
        site.EachLineage(
            (subject, _) =>
                Finding.Unchecked(
                    subject,
                    "the grid keeps no record of copies of Trust and Domain files",
                    "keep and test those files with 'vaultgrid key backup verify', and give --skip domain-files"
                )
        );

    // The grid can't know whether a new policy has reached the backup's files.
    private static List<Finding> ExamineRecovery(SiteSurvey site)
    {
        const string Update = $"run 'vaultgrid key backup update {OwnDirectory.Kit}'";
        try
        {
            var behind =
                from backup in RecoveryUpkeep.AtHand(site.Run)
                join key in site.SharedKeys.Is(out var keys, out _) ? keys : [] on backup.Version.Key equals key.Key
                where backup.ReadNewestPolicy().Hash() != key.Policy
                select Finding.Warning(SiteSurvey.NameOf(key), "your 'recovery' lacks the policy in force", Update);
            return [.. behind];
        }
        catch (Exception unread) when (unread is CommandEndedException or IOException or UnauthorizedAccessException)
        {
            return [Finding.Warning("recovery", unread.Message, Update).From(Source.Local)];
        }
    }

    private static bool AllowsNoBackup(KeyStatus key) =>
        !ClusterSurvey.IsShared(key.Kind) && KeyPolicy.Parse(key.PolicyDocument.Span).Is(out var policy, out _) && policy.Quorum < 2;

    private static Finding Judge(string subject, KeySafetyStatus key) =>
        key.BackupRemedy is not { } remedy ? Finding.Ok(subject, key.BackupSummary)
        : key.Backup == BackupStates.None ? Finding.Failed(subject, key.BackupSummary, remedy)
        : Finding.Warning(subject, key.BackupSummary, remedy);
}
