using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Backups;

/// <summary>One sealed secret of a backup, a cluster's key or a share, and the node whose enclave is to open it.</summary>
/// <param name="Path">Its file.</param>
/// <param name="Statement">The backup as its enclave signed it.</param>
/// <param name="Hash">That backup's hash.</param>
/// <param name="Header">What its pieces are bound to.</param>
/// <param name="Pieces">One for each administrator.</param>
/// <param name="Quorum">How many of them open it.</param>
/// <param name="Node">Who opens it.</param>
internal sealed record BackupBox(
    string Path,
    SignedStatement Statement,
    Hash256 Hash,
    byte[] Header,
    IReadOnlyList<BackupPiece> Pieces,
    int Quorum,
    NodeId Node
)
{
    /// <summary>The hash of the request to restore a shared key that it is opened for; null for any other use.</summary>
    public Hash256? Restore { get; init; }

    /// <summary>What a file of pieces calls it, so that pieces for one use aren't taken for another.</summary>
    public Hash256 Id => Restore is { } request ? Hash256.Of("restored-box", [.. Hash.AsSpan(), .. request.AsSpan()]) : Hash;

    public static BackupBox Of(string path, SignedStatement statement, ClusterKeyBackup backup, NodeId node) =>
        new(path, statement, backup.Hash(), backup.Header(), backup.Pieces, backup.Quorum, node);

    /// <summary>A share goes to its own node, so that no enclave ever sees two.</summary>
    public static BackupBox Of(string path, SignedStatement statement, ShareBackup backup) =>
        new(path, statement, backup.Hash(), backup.Header(), backup.Pieces, backup.Quorum, backup.Node);
}
