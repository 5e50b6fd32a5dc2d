using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Each part of each key has a backup of its present form that an enclave has opened within the year.</summary>
internal static class BackupCheck
{
    private const string Test = "open it with 'vaultgrid key open', and test it with 'vaultgrid key backup verify'";
    private const string Make = "run 'vaultgrid key backup', and test the file with 'vaultgrid key backup verify'";

    private static readonly TimeSpan Year = TimeSpan.FromDays(365);

    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        // Only the listings' refusals: the keys themselves need a call each.
        List<Finding> findings = [.. site.Clusters.SelectMany(cluster => cluster.EachKey(_ => [])), .. site.EachSharedKey(_ => [])];
        var listed = site.Clusters.Where(cluster => cluster.Keys.Refusal is null).SelectMany(cluster => cluster.Keys.Value);
        foreach (var key in listed.Where(key => !ClusterSurvey.IsShared(key.Kind)))
            findings.AddRange(await OfKeyAsync(site, key));
        foreach (var key in site.SharedKeys.Is(out var shared, out _) ? shared : [])
            findings.AddRange(await OfSharesAsync(site, key));
        return findings;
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

    private static async Task<IEnumerable<Finding>> OfKeyAsync(SiteSurvey site, KeyStatus key)
    {
        var subject = ClusterSurvey.NameOf(key);
        var history = await site.Grid.GetBackupsAsync(key.Cluster, key.KeyId, site.Run.Cancellation);
        return Finding.Of(subject, KeyPolicy.Parse(key.PolicyDocument.Span), policy =>
            policy.Quorum < 2
                ? [Finding.Failed(subject, "a quorum of one, which allows no backup", "raise the quorum with 'vaultgrid key policy'")]
                : Finding.Of(subject, history, known => [Judge(subject, known, key.Cluster.ToString(), Outdated, site.Run.Now)])
        );

        Finding? Outdated(BackupEvent backup) =>
            backup.Version == KeyPolicy.Parse(key.PolicyDocument.Span).Value.Number ? null : OfOlderPolicy(subject);
    }

    // Each site backs up its own shares.
    private static async Task<IEnumerable<Finding>> OfSharesAsync(SiteSurvey site, SharedKeyStatus key)
    {
        var own = key.Holders.Select(holder => holder.Node).Where(node => site.Has(node.Cluster)).ToList();
        if (own is not [var first, ..])
            return [];
        var name = SiteSurvey.NameOf(key);
        var history = await site.Grid.GetBackupsAsync(first.Cluster, key.KeyId, site.Run.Cancellation);
        return Finding.Of(name, KeyPolicy.Parse(key.PolicyDocument.Span), policy =>
            Finding.Of(name, history, known =>
                from node in own
                let subject = $"share {node} of {key.KeyId}"
                select Judge(subject, known, node.ToString(), backup => OutdatedShare(subject, backup, key, policy), site.Run.Now)
            )
        );
    }

    private static Finding? OutdatedShare(string subject, BackupEvent backup, SharedKeyStatus key, KeyPolicy policy)
    {
        if (backup.Version != (ulong)key.Version)
            return Finding.Failed(subject, "the backup is from before a refresh or resharing, and can't be restored", Make);
        if (backup.Policy is null && policy.Number > 1)
            return Finding.Unchecked(subject, "the grid has no record of the policy that the backup was made under", Make);
        return backup.Policy < policy.Number ? OfOlderPolicy(subject) : null;
    }

    private static Finding OfOlderPolicy(string subject) =>
        Finding.Warning(subject, "the backup is from before a change of policy", $"{Make}; destroy the old one");

    private static Finding Judge(
        string subject,
        BackupHistory history,
        string part,
        Func<BackupEvent, Finding?> outdated,
        DateTimeOffset now
    )
    {
        var made = history.Made.FirstOrDefault(backup => backup.Part == part);
        var tested = history.Tested.FirstOrDefault(backup => backup.Part == part);

        // After the loss of the database, a test is all that the grid knows of a backup.
        if ((made ?? tested) is not { } newest)
            return Finding.Failed(subject, "no backup", Make);
        if (outdated(newest) is { } finding)
            return finding;
        if (tested?.Backup != newest.Backup)
            return Finding.Warning(subject, "the last backup is untested", Test);
        return now - tested.Time > Year
            ? Finding.Warning(subject, "the last test is more than a year old", Test)
            : Finding.Ok(subject, "backed up, and tested within the year");
    }
}
