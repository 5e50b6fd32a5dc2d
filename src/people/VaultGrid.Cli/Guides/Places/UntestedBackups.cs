using VaultGrid.Cli.Backups;

namespace VaultGrid.Cli.Guides.Places;

/// <summary>A guide's new backups until their test: in the operator's own directory, with copies in the folder for all others.</summary>
internal sealed class UntestedBackups(Turn turn)
{
    private const string Name = "untested";
    private const string Made = "made";

    /// <summary>True once there are some, also after their test.</summary>
    public bool WereMade => IsOperator ? turn.Home.Noted(Participant.Operator, Note) == Made : turn.Folder.IsMarked(Name, Made);

    public bool AreHandedOut => turn.Folder.IsMarked(Name, Made) && (!IsOperator || HashesOf(Own).SetEquals(HashesOf(Copies)));

    private bool IsOperator => turn.Me == Participant.Operator;

    private string Note => $"{Name} {turn.Folder.Ceremony}";

    private string Root => turn.Home[$"{Name}-{turn.Folder.Ceremony.ToString()[2..10]}"];

    private string[] Own => Directory.Exists(Root) ? Directory.GetFiles(Root, "*.backup", SearchOption.AllDirectories) : [];

    // Not *.backup: those are what a rebuild restores.
    private List<string> Copies => [.. turn.Folder.Find($"*.{Name}")];

    /// <summary>The directory for one key's files.</summary>
    public string PlaceOf(Hash256 key) => Path.Combine(Root, key.ToString());

    public IReadOnlyList<SharedBackup> Read() =>
        [.. SharedBackup.Among(SharesIn(IsOperator ? Own : Copies)).Where(backup => backup.Evidence is not null)];

    /// <summary>Records whether the operator has any, and so whether the guide goes on.</summary>
    public void Announce()
    {
        var state = Own.Length > 0 ? Made : "none";
        turn.Folder.Mark(Name, state);
        turn.Home.Note(Participant.Operator, Note, state);
    }

    public void HandOut()
    {
        Copies.ForEach(DurableFile.Delete);
        foreach (var (_, file) in SharesIn(Own))
            DurableFile.Write(turn.Folder[$"{file.Backup.Hash().ToString()[2..18]}.{Name}"], file.ToBytes());
        turn.Folder.Mark(Name, Made);
    }

    public void Delete()
    {
        Copies.ForEach(DurableFile.Delete);
        DeleteAll(Root);
    }

    public void Delete(Hash256 key) => DeleteAll(PlaceOf(key));

    private static void DeleteAll(string directory)
    {
        if (Directory.Exists(directory))
            Directory.Delete(directory, recursive: true);
    }

    private static IEnumerable<KeptShare> SharesIn(IEnumerable<string> paths) =>
        paths.Order(StringComparer.Ordinal).Select(path => SharedFolder.Sound(path, KeptShare.Read)).OfType<KeptShare>();

    private static HashSet<Hash256> HashesOf(IEnumerable<string> paths) =>
        [.. SharesIn(paths).Select(share => Hash256.Sha256(share.File.ToBytes()))];
}
