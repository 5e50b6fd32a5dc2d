using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Hsm;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Guides.Places;

/// <summary>A backup of a cluster's key in the folder, and the node that is to open it.</summary>
internal sealed record FolderBackup(string Path, SignedStatement Statement, ClusterKeyBackup Content, NodeId Node)
{
    public KeyPolicy Policy { get; } = KeyPolicy.Parse(Content.Policy.Span).OrEnd(Path);

    /// <summary>The beginning of the names of its pieces and its request.</summary>
    public string Stem => $"{Node.Cluster}-{Policy.KeyId}";

    public Opening Opening => new(Stem, Policy, [BackupBox.Of(Path, Statement, Content, Node)]);

    public static FolderBackup Read(string path, IReadOnlyList<NodeId> nodes)
    {
        var statement = BackupFile.ReadStatement(path);
        if (!ClusterKeyBackup.Parse(statement.Statement.Span).Is(out var backup, out _))
            throw CommandEndedException.Usage($"{path} is no backup of a key", "move it out of the folder");
        return nodes.Where(node => node.Cluster == backup.Node.Cluster).ToList() is [var first, ..]
            ? new FolderBackup(path, statement, backup, first)
            : throw CommandEndedException.Usage(
                $"{path} is of cluster {backup.Node.Cluster}, which isn't rebuilt",
                "move it out of the folder"
            );
    }

    public static IReadOnlyList<FolderBackup> In(SharedFolder folder, IReadOnlyList<NodeId> nodes)
    {
        var backups = folder.Find("*.backup").Where(path => !IsShare(folder, path)).Select(path => Read(path, nodes)).ToList();
        return backups.GroupBy(backup => backup.Stem).FirstOrDefault(same => same.Count() > 1) is { } twice
            ? throw CommandEndedException.Usage(
                $"{string.Join(" and ", twice.Select(backup => backup.Path))} are backups of one key",
                "leave only the newest in the folder"
            )
            : backups;
    }

    // A share's file that is damaged beyond reading is known by its name, as long as another of its key can be read.
    private static bool IsShare(SharedFolder folder, string path) =>
        BackupFile.IsShare(path)
        || (
            System.IO.Path.GetFileName(path).Split("-share-") is [var stem, _]
            && folder.Find($"{stem}-share-*.backup").Any(BackupFile.IsShare)
        );
}
