using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Keys.Recovering;

/// <summary>The backups of one key, out of whatever a folder's pattern has matched.</summary>
internal sealed class BackupInputs : OptionGroup
{
    private readonly Argument<string[]> _files = Inputs.Argument<string[]>(
        "FILE",
        "Files of 'key backup', or folders of them",
        ArgumentArity.OneOrMore
    );
    private readonly Option<string?> _key = Inputs.Optional("--key KEY", "The key's name or hash, where the files are of several");

    public static string KindOf(BackupSet set) => string.Join(" or ", set.Kinds.Select(kind => kind.Name()));

    /// <summary>Adds which key it is.</summary>
    public static Report Describe(Report report, BackupSet set) =>
        report.Field("key", $"{set.Birth?.KeyId.ToString() ?? "unnamed in these files"} ({KindOf(set)})").Field("hash", set.Key);

    public BackupSet Read(Invocation run)
    {
        var files = LaterPolicies.LeaveOut(run.Get(_files)).SelectMany(FilesIn);
        var sets = BackupSet.Of([.. files.Select(file => Read(run, file)).OfType<KeptBackup>()]);
        if (sets.Count == 0)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.InputMalformed.Name(),
                "none of the files is a backup of a key",
                "give the files that 'vaultgrid key backup' wrote; a Domain's document opens only in the nodes of its Trust"
            );
        var wanted = run.Get(_key);
        if (sets.Where(set => wanted is null || IsNamed(set, wanted)).ToList() is [var only])
            return only;
        var found = string.Join(", ", sets.Select(set => $"{set.Key} ({set.Birth?.KeyId.ToString() ?? $"in {set.Backups[0].File}"})"));
        throw CommandEndedException.Usage(
            wanted is null ? $"the files are of several keys: {found}" : $"--key doesn't name exactly one of the files' keys: {found}",
            "choose one with --key and its name or hash, or give only its files"
        );
    }

    private static IEnumerable<string> FilesIn(string path) =>
        Directory.Exists(path) ? Directory.GetFiles(path, "*.backup", SearchOption.AllDirectories).Order(StringComparer.Ordinal) : [path];

    private static KeptBackup? Read(Invocation run, string file)
    {
        const int Limit = 2 * SigningSubject.Document.Limit;
        var bytes = new FileInfo(file) is { Exists: true, Length: > Limit } ? [] : InputFile.Bytes(file, Limit);
        if (!KeptBackup.Of(file, bytes).Is(out var backup, out var refusal))
            run.Screen.Progress($"warning: {refusal.Detail}");
        else if (!backup.IsIntact)
            run.Screen.Progress($"warning: {file} is damaged");
        return backup;
    }

    // Without a creation record, only the name that 'key backup' gave the file tells the key's.
    private static bool IsNamed(BackupSet set, string name) =>
        name == set.Key.ToString()
        || (
            set.Birth is { } birth
                ? name == birth.KeyId.ToString()
                : Path.GetFileName(set.Backups[0].File).StartsWith($"{name}-v", StringComparison.Ordinal)
        );
}
