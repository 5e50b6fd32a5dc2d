using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Guides.Places;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>Stops a rebuild, before it changes a node, that would take a key from its holders or bring back an older policy.</summary>
internal static class RebuildCheck
{
    public static async Task RunAsync(Turn turn, FolderKeys backups)
    {
        foreach (var backup in backups.OfClusters)
        {
            RestorePins.Check(turn.Run, backup.Content.Key, backup.Policy);
            if (backup.Content.Evidence.IsForeignTo(turn.Run.GridAuthorities.Current))
                throw CommandEndedException.Usage(
                    $"'{backup.Policy.KeyId}' is of other CAs, and only a shared key comes back under new ones",
                    "take its backup out of the folder, and get the key out with 'vaultgrid key recover'"
                );
        }

        var own = RecoveryUpkeep.In(turn.Home[OwnDirectory.Kit]).ToList();
        foreach (var backup in backups.Shared)
        {
            var (key, policy) = (backup.Version.Key, backup.ReadNewestPolicy());
            var known = (await turn.Run.Grid.SharedKeys.GetAsync(key, turn.Run.Cancellation)).Is(out var status, out _) ? status : null;
            if (known is not null)
                CheckIsLost(known, backup);

            // A database that has survived may know a later policy than the backup's, which the restore then carries.
            if (known is not null && KeyPolicy.Parse(known.PolicyDocument.Span).OrEnd("the key's policy").Number > policy.Number)
                continue;
            if (own.FirstOrDefault(kept => kept.Version.Key == key && kept.ReadNewestPolicy().Number > policy.Number) is { } newer)
                throw new CommandEndedException(
                    ExitCode.Refused,
                    RefusalCode.PolicySuperseded.Name(),
                    $"the folder's backup of '{policy.KeyId}' has policy {policy.Number}, "
                        + $"and your own has number {newer.ReadNewestPolicy().Number}",
                    $"copy {string.Join(", ", FilesOf(newer))} into the folder"
                );
            RestorePins.Check(turn.Run, key, policy);
        }
    }

    private static IEnumerable<string> FilesOf(SharedBackup backup) =>
        backup.Shares.Select(share => share.Path).Append(LaterPolicies.PathOf(backup)).Where(File.Exists);

    // Holders that have survived would give their shares up, and the key's totals would begin anew.
    private static void CheckIsLost(Client.SharedKeyStatus key, SharedBackup backup)
    {
        var holding = key.Holders.Where(share => share.State == "held").Select(share => share.Node).ToList();
        if (holding.Count > key.Faulty)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.StateConflict.Name(),
                $"'{key.KeyId}' isn't lost: {string.Join(", ", holding)} have their shares",
                $"take {backup.Shares[0].Path} and the key's other files out of the folder; 'vaultgrid hsm replace' mends a lost holder"
            );
    }
}
