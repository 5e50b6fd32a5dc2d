namespace VaultGrid.Enclave;

/// <summary>What is asked about the audit log.</summary>
internal sealed class AuditModule(EnclaveServices services) : IEnclaveModule
{
    private readonly Lock _journal = new();

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        var vault = services.Vault;
        calls.Add(
            EnclaveCallKind.AuditHead,
            AuditHeadCall.Read,
            (call, context) => vault.Trail.Head(call.Nonce, context.State.Certificate),
            SignedStatement.Write
        );
        calls.Add(EnclaveCallKind.AuditEntries, AuditEntriesCall.Read, (call, _) => AuditReading.Part(call, vault), AuditPart.Write);
        calls.Add(EnclaveCallKind.AuditCheckpoint, AuditCheckpointCall.Read, (call, context) =>
            context.Change(state => AuditReading.Checkpoint(call, state), _ => AuditReading.Note(call))
        );
        calls.Add(EnclaveCallKind.AuditMerged, AuditMergedCall.Read, (call, _) => AuditReading.Merged(call, vault));
        calls.Add(EnclaveCallKind.WalletNotes, WalletNotesCall.Read, Note);
    }

    private Outcome<Done> Note(WalletNotesCall call, CallContext context)
    {
        lock (_journal)
        {
            foreach (var line in call.Lines)
                context.Note(new AuditNote(line.Action) { Subject = line.Subject, Request = line.Order });
        }

        return default(Done);
    }
}
