using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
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

    /// <summary>Ends the command unless there are f + 1 shares.</summary>
    public SharedBackup Enough() =>
        IsEnough
            ? this
            : throw CommandEndedException.Usage(
                $"a restore takes {Needed} shares of one version, and there are only {string.Join(", ", Shares.Select(share => share.Path))}",
                "add the other files that 'vaultgrid key backup' wrote with them"
            );

    /// <summary>The backups among some files, the best of each key first: enough shares, the newest policy, the newest version.</summary>
    public static IReadOnlyList<SharedBackup> Among(IEnumerable<KeptShare> shares) =>
        [
            .. shares
                .GroupBy(share => (Version: share.File.Backup.Certified.Version.Hash(), share.File.Backup.Policy))
                .Select(same => new SharedBackup([.. same.DistinctBy(share => share.Number).OrderBy(share => share.Number)]))
                .OrderByDescending(backup => (backup.IsEnough, backup.Policy?.Number ?? 0, backup.Version.Number)),
        ];

    /// <summary>The best backup of each key in a directory; other kinds of backups are passed over.</summary>
    public static IReadOnlyList<SharedBackup> In(string directory)
    {
        var paths = Directory.Exists(directory)
            ? Directory.EnumerateFiles(directory, "*.backup").Order(StringComparer.Ordinal).ToList()
            : [];
        return [.. Among(paths.Where(BackupFile.IsShare).Select(KeptShare.Read)).DistinctBy(backup => backup.Version.Key)];
    }

    /// <summary>The best backup among files of one key. The user is told of those that are left aside.</summary>
    public static SharedBackup Read(Invocation run, IEnumerable<string> paths)
    {
        var backups = Among(paths.Select(KeptShare.Read));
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

/// <summary>The backup of one share, and where it lies.</summary>
internal sealed record KeptShare(string Path, ShareBackupFile File)
{
    public byte Number => File.Backup.Share;

    public static KeptShare Read(string path) =>
        new(path, ShareBackupFile.Parse(InputFile.Bytes(path, SigningSubject.Document.Limit)).OrEnd(path));
}
