using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>Takes this enclave's share from its backup.</summary>
internal sealed class ShareRestoring(BackupOpening opening)
{
    /// <summary>Opens it.</summary>
    /// <param name="request">The approved request.</param>
    /// <param name="document">What came beside it.</param>
    /// <param name="part">The key's material; the backup has to be of its version in force and this enclave's share.</param>
    /// <param name="state">This enclave.</param>
    public Outcome<KeyShare> Open(RestoreShareRequest request, ReadOnlySpan<byte> document, Share part, VaultState state)
    {
        if (!RestoreDocument.Parse(document).Is(out var restore, out var refusal))
            return refusal;
        if (!ShareBackup.Parse(restore.Backup.Statement.Span).Is(out var backup, out refusal))
            return refusal;
        if (!Documents.Check(backup.Hash(), request.Backup, "backup").Is(out _, out refusal))
            return refusal;
        if (backup.Certified.Version.Hash() != part.VersionHash || backup.Node != state.Node || backup.Share != part.Index)
            return new Refusal(
                RefusalCode.StateConflict,
                "the backup is of another version, or another share, than this enclave's of the one in force"
            );

        return opening.Open(backup, part.Key.Group, restore.Pieces);
    }
}
