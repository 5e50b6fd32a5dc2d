namespace VaultGrid.Enclave.Contracts;

/// <summary>Reads deals and backups for <see cref="DocumentCheck"/>.</summary>
public sealed class PackageReader : IPackageReader
{
    private PackageReader() { }

    /// <summary>The reader. It has no state.</summary>
    public static PackageReader Instance { get; } = new();

    /// <inheritdoc/>
    public Outcome<Hash256> HashOf(Request request, ReadOnlySpan<byte> package) =>
        request switch
        {
            DealKeyRequest deal => DealPackage.ParseFor(deal, package).Then<Hash256>(read => DealManifest.HashOf(read.Manifest.Span)),
            RestoreKeyRequest => KeyBackupIn(package).Then<Hash256>(backup => backup.Hash()),
            RestoreShareRequest => ShareBackupIn(package).Then<Hash256>(backup => backup.Hash()),
            RestoreSharedKeyRequest restore => SharedRestore.Of(restore, package).Then<Hash256>(read => read.Document.Content()),
            _ => throw new ArgumentException("The request names no deal and no backup.", nameof(request)),
        };

    /// <summary>The backup beside a request that restores a cluster's key.</summary>
    public static Outcome<ClusterKeyBackup> KeyBackupIn(ReadOnlySpan<byte> package) =>
        RestoreDocument.Parse(package).Then(restore => ClusterKeyBackup.Parse(restore.Backup.Statement.Span));

    private static Outcome<ShareBackup> ShareBackupIn(ReadOnlySpan<byte> package) =>
        RestoreDocument.Parse(package).Then(restore => ShareBackup.Parse(restore.Backup.Statement.Span));
}
