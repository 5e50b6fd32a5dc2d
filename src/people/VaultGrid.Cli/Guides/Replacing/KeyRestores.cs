using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>
/// Shared keys of which too few holders are left, or whose holders are bound by a ceremony that can't end. They come back from the backups
/// in the operator's own directory.
/// </summary>
internal sealed class KeyRestores(Turn turn, IReadOnlyList<PlannedRestore> planned, KeyPolicy? admins)
{
    private const string IfHeldUp = "start the nodes that are down, and run this again; if one is lost, replace it with a new folder";

    private CommandEndedException? _missing;

    public IEnumerable<Motion> Motions => planned.Select(restore => restore.MotionOf(turn, admins, () => BackupOf(restore)));

    private IReadOnlyList<SharedBackup> Kept => field ??= SharedBackup.In(turn.Home[OwnDirectory.Kit]);

    /// <summary>The restores that can be done now.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="beyondRepair">The keys that the grid lists, and that their holders can't repair or can't refresh.</param>
    public async Task<IReadOnlyList<PlannedRestore>> NeededAsync(ClusterSurvey cluster, IEnumerable<KeySurvey> beyondRepair)
    {
        var needed = beyondRepair
            .Where(key => key.CanVote && Kept.Any(backup => backup.Version.Key == key.Status.Key && backup.IsEnough))
            .Select(key => Plan(cluster, key.Status.KeyId, key.Status.Key, key.Holders, key.Status.Faulty))
            .ToList();

        // After the loss of the database too, the grid finds no key that has so few holders left.
        foreach (var backup in Kept.Where(backup => backup.Holders.Nodes.Any(node => node.Cluster == cluster.Cluster)))
        {
            var (version, told) = (backup.Version, await turn.Run.Grid.SharedKeys.GetAsync(backup.Version.Key, turn.Run.Cancellation));
            if (told.Refusal?.Code != RefusalCode.KeyUnknown)
                continue;
            if (Hindrance(backup, cluster) is { } wayOut)
                _missing = new(
                    ExitCode.Refused,
                    RefusalCode.KeyUnknown.Name(),
                    $"the grid lacks the key of {backup.Shares[0].Path}",
                    wayOut
                );
            else
            {
                needed.Add(Plan(cluster, backup.Policy!.KeyId, version.Key, version.Holders, version.Faulty));
                turn.Did($"warning: {backup.ResharingReminder}");
            }
        }

        return needed;
    }

    public void VerifyAsAdmin()
    {
        foreach (var restore in planned)
            restore.VerifyAsAdmin(turn);
    }

    /// <summary>Carries them out. One that fails doesn't hold up the others.</summary>
    public async Task ExecuteAsync(Agenda agenda)
    {
        CommandEndedException? first = null;
        foreach (var motion in Motions.Where(motion => !agenda.IsExecuted(motion)))
        {
            try
            {
                await agenda.UseAsync(motion, (_, approved) =>
                    turn.PatientlyAsync(() => turn.Run.CallAsync(["request", "execute", .. approved]))
                );
                turn.Did($"done: {motion.Purpose}");
            }
            catch (CommandEndedException failed)
            {
                first ??=
                    failed.Code == RefusalCode.GridUnavailable.Name() ? new(failed.Exit, failed.Code, failed.Message, IfHeldUp) : failed;
            }
        }

        if (first is not null)
            throw first;
    }

    /// <summary>Ends the command if <see cref="NeededAsync"/> found the backup of a key that the grid lacks, but no way.</summary>
    public void CheckNoneIsMissing()
    {
        if (_missing is not null)
            throw _missing;
    }

    private static string? Hindrance(SharedBackup backup, ClusterSurvey cluster)
    {
        const string deleted = "if it was deleted, destroy its backup";
        var nodes = backup.Holders.Nodes;
        if (backup.Policy is null || !backup.IsEnough)
            return $"these files are not enough for a restore: add a newer backup, or see 'vaultgrid key recover'; {deleted}";
        if (nodes.Any(node => cluster.DeviceOf(node) is null))
            return $"its holders were other nodes: restore it with 'vaultgrid key restore --holders'; {deleted}";
        return nodes.Except(cluster.Absent).Count() < HolderSet.QuorumOf(nodes.Length, backup.Holders.Faulty)
            ? $"start node {string.Join(", ", cluster.Absent)}, or replace it too, with a new folder"
            : null;
    }

    private static PlannedRestore Plan(
        ClusterSurvey cluster,
        KeyId name,
        Hash256 key,
        IReadOnlyList<Enclave.Contracts.KeyHolder> holders,
        int faulty
    ) =>
        new(
            name,
            key,
            HolderSet.Of(holders.Select(holder => holder.Node), faulty).OrEnd(),
            NamedDevices.Of(holders.Select(holder => cluster.DeviceOf(holder.Node) ?? holder.Device))
        );

    private SharedBackup BackupOf(PlannedRestore restore) =>
        Kept.FirstOrDefault(backup => backup.Version.Key == restore.Key)
        ?? throw CommandEndedException.Usage(
            $"{turn.Home[OwnDirectory.Kit]} has no backup of '{restore.Name}'",
            "put the files of its shares there"
        );
}
