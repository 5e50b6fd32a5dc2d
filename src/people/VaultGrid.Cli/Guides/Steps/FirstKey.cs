using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>A new grid's first key: its creation, its backup with the test, and a signature.</summary>
internal abstract class FirstKey(Turn turn, GridDescription grid, Founding founding, FoundingMotions motions)
{
    /// <summary>The cluster that makes the key.</summary>
    public ClusterId Cluster => Grid.Clusters[0];

    public Motion Creation =>
        new(
            "key",
            $"the key '{Grid.Key}'",
            () =>
                [
                    "key",
                    "create",
                    $"{Grid.Key}",
                    .. CreationOptions(),
                    "--quorum",
                    Text(Grid.Quorum),
                    .. Certificates,
                    .. Names,
                    .. motions.Admins,
                ],
            file => motions.IsUnderAdmins(file.Request.Request) && IsCreation(file.Request.Request)
        );

    /// <summary>What is approved once the key exists.</summary>
    public virtual IReadOnlyList<Motion> Uses => [Backup];

    /// <summary>The same in the names of steps.</summary>
    public virtual string UsesText => "its backup";

    protected Turn Turn { get; } = turn;

    protected GridDescription Grid { get; } = grid;

    protected Founding Founding { get; } = founding;

    /// <summary>The key, as commands name it.</summary>
    protected string[] Named => [$"{Grid.Key}", "--cluster", $"{Cluster}"];

    /// <summary>The hash of its policy; null while the folder lacks a part of that.</summary>
    protected abstract Hash256? Policy { get; }

    /// <summary>Where <c>key backup</c> writes.</summary>
    protected abstract string BackupPlace { get; }

    /// <summary>The names of the files that it writes.</summary>
    protected abstract string BackupPattern { get; }

    /// <summary>What <c>key backup verify</c> needs beside files and pieces.</summary>
    protected virtual string[] TestOptions => [];

    private Motion Backup =>
        new(
            "backup",
            $"a backup of '{Grid.Key}'",
            () => ["request", "new", "backup-key", .. Named, .. RecoveryKeys, .. motions.Admins],
            file =>
                file.Request.Request is BackupKeyRequest backup
                && backup.Replaces == Policy
                && backup.Recovery.ToHashSet().SetEquals(Founding.Charter.RecoveryKeys)
        );

    private IEnumerable<string> Certificates =>
        Grid.AdminKeys.SelectMany(admin => new[] { "--admin", Turn.Folder.CertificatePath(admin.Who) });

    private IEnumerable<string> Names =>
        Grid.Administrators.SelectMany((name, place) => new[] { "--admin-name", $"{Text(place + 1)}={name}" });

    private IEnumerable<string> RecoveryKeys =>
        Grid
            .AdminKeys.Where(admin => Turn.Folder.RecoveryKey(admin.Who) is not null)
            .SelectMany(admin => new[] { "--recovery-key", $"{admin.Who.Id}={Turn.Folder.RecoveryKeyPath(admin.Who)}" });

    /// <summary>The whole backup in the folder; null until it is there.</summary>
    public abstract Opening? ReadBackup();

    /// <summary>Has the approved backup made, and puts it into the folder for its test.</summary>
    public Task FetchBackupAsync(Agenda agenda) => agenda.UseAsync(Backup, (_, approved) => Turn.PatientlyAsync(async () =>
            {
                DeleteBackup();
                await Turn.Run.CallAsync([
                    "key",
                    "backup",
                    .. Named,
                    "--request",
                    .. approved,
                    .. Certificates,
                    .. RecoveryKeys,
                    "--out",
                    BackupPlace,
                ]);
                if (ReadBackup() is null)
                    throw new CommandEndedException(
                        ExitCode.Unreachable,
                        RefusalCode.GridUnavailable.Name(),
                        $"not every holder of '{Grid.Key}' has given its part of the backup",
                        "start the nodes that are down, and run this again"
                    );
            }));

    /// <summary>Takes the backup out of the folder.</summary>
    public void DeleteBackup() => Turn.Folder.Find(BackupPattern).ToList().ForEach(DurableFile.Delete);

    /// <summary>Has enclaves open the operator's own copy of the backup, and keeps that copy if it is the key's.</summary>
    public async Task TestAsync(Pieces pieces, Opening backup)
    {
        var files = backup.Boxes.ToDictionary(
            box => Turn.Home.Prepared($"{OwnDirectory.Kit}/{Path.GetFileName(box.Path)}"),
            box => InputFile.Bytes(box.Path, SigningSubject.Document.Limit)
        );
        var proof = await ProofAsync(files, pieces, backup);

        // The folder could hold a sound backup of another key.
        var key = await NamedKey.FindAsync(Turn.Run, Cluster, Grid.Key);
        if ((string?)proof["key"] != $"{key.Key}" || !IsProofOf(backup, proof))
            throw CommandEndedException.Unverified($"{Turn.Folder[BackupPattern]} is not a backup of '{Grid.Key}'");
        var kept = new OutputFiles();
        foreach (var (path, bytes) in files)
            kept.AddUnlessWritten(path, bytes);
        kept.Write();

        var openers = proof["pieces"]!.AsArray().Select(number => backup.Holders[(int)number! - 1]).ToList();
        Turn.Result("backup", "tested backup", Turn.Home[$"{OwnDirectory.Kit}/{BackupPattern}"]);
        Turn.Said.Line($"it opened with the pieces of {string.Join(", ", openers)}");
        foreach (var absent in backup.Holders.Except(openers))
            Turn.Ask($"the piece of {absent} is untested: test it with 'vaultgrid key backup verify'");
    }

    /// <summary>Shows that the key signs.</summary>
    public abstract Task SignAsync(Agenda agenda);

    protected static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>What <c>key create</c> needs beside the administrators.</summary>
    protected abstract IEnumerable<string> CreationOptions();

    protected abstract bool IsCreation(Request request);

    /// <summary>Whether the answer of <c>key backup verify</c> covers all of a backup.</summary>
    protected abstract bool IsProofOf(Opening backup, JsonNode proof);

    private async Task<JsonNode> ProofAsync(Dictionary<string, byte[]> files, Pieces pieces, Opening backup)
    {
        var copies = files.ToDictionary(file => $"{file.Key}.untested", file => file.Value);
        try
        {
            foreach (var (path, bytes) in copies)
                DurableFile.Write(path, bytes);
            Report? proof = null;
            string[] test = ["key", "backup", "verify", .. copies.Keys, .. TestOptions, .. pieces.Of(backup)];
            await pieces.UseAsync(() => Turn.PatientlyAsync(async () => proof = await Turn.Run.CallAsync(test)));
            return proof!.Json;
        }
        finally
        {
            copies.Keys.ToList().ForEach(File.Delete);
        }
    }
}
