using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Backups;

/// <summary>A shared key's backup: the files of shares of one version, made under one policy. Any f + 1 of them hold the key.</summary>
/// <param name="Shares">By their numbers, each once.</param>
internal sealed record SharedBackup(IReadOnlyList<KeptShare> Shares)
{
    public KeyVersion Version => First.Backup.Certified.Version;

    /// <summary>Null where the files are of release 0.3.</summary>
    public KeyEvidence? Evidence => Shares.Select(share => share.File.Evidence).FirstOrDefault(evidence => evidence is not null);

    /// <summary>The policy that was in force; null where the files don't say.</summary>
    public KeyPolicy? Policy => Evidence is { } evidence ? KeyPolicy.Parse(evidence.Policy.Span).OrEnd(Shares[0].Path) : null;

    public HolderSet Holders => HolderSet.Of(Version.Holders.Select(holder => holder.Node), Version.Faulty).OrEnd(Shares[0].Path);

    public int Needed => Version.Faulty + 1;

    public bool IsEnough => Shares.Count >= Needed;

    /// <summary>Each share for its own node, as a test opens them.</summary>
    public IReadOnlyList<BackupBox> Boxes => [.. Shares.Select(share => BackupBox.Of(share.Path, share.File.Signed, share.File.Backup))];

    /// <summary>For a restore that takes holders and f from here: a later resharing has left no trace in the backup.</summary>
    public string ResharingReminder =>
        $"the backup of '{Policy!.KeyId}' is ({Version.Holders.Count}, {Version.Faulty}): if the key was reshared since, reshare it again";

    private ShareBackupFile First => Shares[0].File;

    /// <summary>The policy under which the key comes back, unless the grid knows a later one.</summary>
    public KeyPolicy ReadNewestPolicy() => KeyPolicy.Parse(LaterPolicies.Read(this).Evidence.Policy.Span).OrEnd(Shares[0].Path);

    /// <summary>Ends the command unless there are f + 1 shares.</summary>
    public SharedBackup Enough() =>
        IsEnough
            ? this
            : throw CommandEndedException.Usage(
                $"a restore takes {Needed} shares of one version, and there are only {string.Join(", ", Shares.Select(share => share.Path))}",
                "add the other files that 'vaultgrid key backup' wrote with them"
            );

    /// <summary>The backups among some files, the best first: enough shares, the newest policy, no damage, the newest version.</summary>
    public static IReadOnlyList<SharedBackup> Among(IEnumerable<KeptShare> shares) =>
        [
            .. shares
                .GroupBy(share => (Version: share.File.Backup.Certified.Version.Hash(), share.File.Backup.Policy))
                .Select(Of)
                .OrderByDescending(backup =>
                    (backup.IsEnough, backup.Policy?.Number ?? 0, !backup.Shares.Any(share => share.IsDamaged), backup.Version.Number)
                ),
        ];

    /// <summary>The best backup of each key in a directory; other kinds of backups and damaged files are passed over.</summary>
    public static IReadOnlyList<SharedBackup> In(string directory)
    {
        var paths = Directory.Exists(directory)
            ? Directory.EnumerateFiles(directory, "*.backup").Order(StringComparer.Ordinal).ToList()
            : [];
        return [.. Among(Salvaged(paths)).DistinctBy(backup => backup.Version.Key)];
    }

    /// <summary>The best backup among files of one key. The user is told of those that are left aside.</summary>
    public static SharedBackup Read(Invocation run, IEnumerable<string> paths) => Best(run, paths.Select(KeptShare.Read));

    /// <summary>The same for a restore, which takes a damaged file only if the others are too few.</summary>
    public static SharedBackup Salvage(Invocation run, IReadOnlyList<string> paths)
    {
        if (Salvaged(paths) is not [_, ..] shares)
            return Read(run, paths);
        var best = Best(run, shares);
        foreach (var path in paths.Except(shares.Where(share => !share.IsDamaged).Select(share => share.Path)))
        {
            var fate = best.Shares.Any(share => share.Path == path) ? "may not open, but the others are too few" : "is passed over";
            run.Screen.Progress($"warning: {path} is damaged, or no backup of a share: it {fate}");
        }

        return best;
    }

    // Damage may have hit the key's hash, and must not pass for another key.
    private static List<KeptShare> Salvaged(IEnumerable<string> paths)
    {
        var keys = paths.Select(KeptShare.Salvage).OfType<KeptShare>().GroupBy(share => share.File.Backup.Certified.Version.Key);
        return [.. keys.Where(same => same.Any(share => !share.IsDamaged || share.File.Evidence is not null)).SelectMany(same => same)];
    }

    private static SharedBackup Of(IEnumerable<KeptShare> sameVersion)
    {
        var shares = sameVersion.OrderBy(share => (share.Number, share.IsDamaged)).DistinctBy(share => share.Number).ToList();
        var all = new SharedBackup(shares);
        var intact = shares.FindAll(share => !share.IsDamaged);
        return intact.Count >= all.Needed ? new SharedBackup(intact) : all;
    }

    private static SharedBackup Best(Invocation run, IEnumerable<KeptShare> shares)
    {
        var backups = Among(shares);
        var best = backups[0];
        if (backups.FirstOrDefault(other => other.Version.Key != best.Version.Key) is { } foreign)
            throw CommandEndedException.Usage(
                $"{best.Shares[0].Path} and {foreign.Shares[0].Path} are backups of two keys",
                "give the files of one key"
            );
        foreach (var other in backups.Skip(1))
            run.Screen.Progress(
                $"note: left aside, of another version or policy: {string.Join(", ", other.Shares.Select(share => share.Path))}"
            );
        return best;
    }
}
