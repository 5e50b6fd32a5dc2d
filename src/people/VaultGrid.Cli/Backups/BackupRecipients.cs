using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Backups;

/// <summary>Whom a backup is for, as the command line names them.</summary>
/// <param name="Order">Certificates and recovery keys for the enclave, with the approved request if there is one.</param>
/// <param name="Keys">The hash of the key that each piece must be for.</param>
internal sealed record BackupRecipients(BackupOrder Order, IReadOnlyList<Hash256> Keys)
{
    /// <summary>The approved request; null if there is none.</summary>
    public BackupKeyRequest? Request { get; init; }

    /// <summary>Ends the command where a backup that came is for anybody else.</summary>
    public void Check(IReadOnlyList<BackupPiece> pieces)
    {
        if (!pieces.Select(piece => piece.Admin).SequenceEqual(Keys))
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.ApprovalStranger, "the backup that came is for other keys than were asked for")
            );
    }
}
