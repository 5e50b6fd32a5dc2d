using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Trusts;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Keys;

/// <summary>A backup of a cluster's key as a file.</summary>
internal static class KeyBackupFile
{
    /// <summary>The custody that a file of <c>key backup</c> is of; a dealt key's part counts as copied.</summary>
    public static KeyCustody CustodyOf(string path)
    {
        // A Domain's document is JSON, which an editor may have saved in another encoding.
        if (SavedText.ToUtf8(InputFile.Bytes(path, SigningSubject.Document.Limit)).AsSpan().TrimStart(" \t\r\n"u8) is [(byte)'{', ..])
            return
                DocumentFile
                    .Read(TrustFile.DomainKind, InputFile.Json(path, "a backup", RefusalCode.InputMalformed, SigningSubject.Document.Limit))
                    .Refusal
                    is null
                ? KeyCustody.Domain
                : throw CommandEndedException.Refused(
                    new Refusal(RefusalCode.InputMalformed, $"{path} is not a backup: expected a file that 'vaultgrid key backup' wrote")
                );
        if (BackupFile.IsShare(path))
            return KeyCustody.Shared;
        _ = BackupFile.ReadStatement(path);
        return KeyCustody.Copied;
    }

    public static bool IsRequest(string path) =>
        RequestDocument.Parse(SavedText.ToUtf8(InputFile.Bytes(path, SigningSubject.Document.Limit))).Refusal is null;

    /// <summary>The one file of a key that isn't shared.</summary>
    public static string Single(string[] paths) =>
        paths is [var path]
            ? path
            : throw CommandEndedException.Usage("only the backup of a shared key is several files", "give the files of one key");

    /// <summary>Reads a backup that a node is to restore.</summary>
    public static (BackupBox Box, ClusterKeyBackup Backup) Read(string path, NodeId node)
    {
        var statement = BackupFile.ReadStatement(path);
        var backup = ClusterKeyBackup.Parse(statement.Statement.Span).OrEnd(path);
        return node.Cluster == backup.Node.Cluster
            ? (BackupBox.Of(path, statement, backup, node), backup)
            : throw CommandEndedException.Usage($"{path} is of cluster {backup.Node.Cluster}, and restores the key there");
    }

    /// <summary>The argument for a backup's files.</summary>
    public static Argument<string[]> Argument(string more = "") =>
        Inputs.Argument<string[]>("BACKUP", $"The backup's file; of a shared key, the files of the shares{more}", ArgumentArity.OneOrMore);
}
