using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Keys;

/// <summary>The calls by which enclaves make and test backups, for keys of every custody.</summary>
internal static class BackupCalls
{
    public static IBackupHistoryGrain BackupHistory(this IGrainFactory grains, Hash256 key) =>
        grains.GetGrain<IBackupHistoryGrain>(key.ToString());

    /// <summary>The call that carries out an approved request, if that is one for a backup.</summary>
    public static Outcome<(BackupKeyRequest Request, PerformCall Call)> Approved(PerformApproved command)
    {
        if (!RequestDocument.Parse(command.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not BackupKeyRequest request)
            return new Refusal(
                RefusalCode.RequestAction,
                $"a backup is made for a 'backup-key' request, not for '{document.Request.Action}'"
            );
        Approval[] approvals = [.. command.Approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))];
        return (request, new PerformCall(command.Request, approvals, command.Document));
    }

    /// <summary>Has a node open a backup, and notes that it could.</summary>
    public static async Task<Answer<NodeStatement>> VerifyAsync(
        IGrainFactory grains,
        NodeId node,
        ReadOnlyMemory<byte> document,
        CancellationToken cancellationToken
    )
    {
        if (!(await grains.Enclave(node).AskAsync(new VerifyBackupCall(document), cancellationToken)).Is(out var proof, out var refusal))
            return refusal;
        var backup = RestoreDocument.Parse(document.Span).Value.Backup;
        await grains.BackupHistory(BackupProof.Parse(proof.Statement.Span).Value.Key).NoteTestedAsync(Of(backup), cancellationToken);
        return Of(proof);
    }

    public static NodeStatement Of(SignedStatement signed) => new(signed.Statement, signed.Certificate, signed.Signature);
}
