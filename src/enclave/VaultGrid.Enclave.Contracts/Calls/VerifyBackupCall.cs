using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Opens a backup as a restore would, and keeps nothing. Answers a <see cref="BackupProof"/>.</summary>
/// <remarks>It needs no approval: only a quorum can make the pieces, and nothing changes but the audit log.</remarks>
/// <param name="Document">
/// A <see cref="RestoreDocument"/> whose pieces were opened for this enclave, or an <see cref="OpeningsQuestion"/>.
/// </param>
public sealed record VerifyBackupCall(ReadOnlyMemory<byte> Document) : EnclaveCall<SignedStatement>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.VerifyBackup;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.Bytes(Document.Span);
    }

    /// <inheritdoc/>
    public override SignedStatement ReadAnswer(ref WireReader reader) => SignedStatement.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static VerifyBackupCall Read(ref WireReader reader) => new(reader.Memory(SigningSubject.Document.Limit));
}
