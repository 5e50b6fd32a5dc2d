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

    /// <summary>Has a node open a backup, and notes that it could; or passes an <see cref="OpeningsQuestion"/> on.</summary>
    public static async Task<Answer<NodeStatement>> VerifyAsync(
        IGrainFactory grains,
        NodeId node,
        ReadOnlyMemory<byte> document,
        CancellationToken cancellationToken
    )
    {
        if (!(await grains.Enclave(node).AskAsync(new VerifyBackupCall(document), cancellationToken)).Is(out var proof, out var refusal))
            return refusal;
        if (RestoreDocument.Parse(document.Span).Is(out var tested, out _))
            await grains.NoteOpenedAsync(tested.Backup, cancellationToken);
        return Of(proof);
    }

    /// <summary>Counts a backup as tested: some enclave has just opened it, in a test or a restore. Any grain may call.</summary>
    public static async Task NoteOpenedAsync(this IGrainFactory grains, SignedStatement backup, CancellationToken cancellationToken)
    {
        var key = KeyOf(backup);
        await grains.BackupHistory(key.Key).NoteTestedAsync(Of(backup), cancellationToken);
        await grains.GetGrain<IKeySafetyGrain>(IGridGrain.Key).NoteBackedUpAsync(key, cancellationToken);
    }

    public static NodeStatement Of(SignedStatement signed) => new(signed.Statement, signed.Certificate, signed.Signature);

    private static KeyDesignation KeyOf(SignedStatement backup)
    {
        if (ShareBackup.Parse(backup.Statement.Span).Is(out var share, out _))
        {
            var version = share.Certified.Version;
            return new(version.Key, null, KeyCustody.Shared.Name(), [.. version.Holders.Select(holder => holder.Node.Cluster).Distinct()]);
        }

        var whole = ClusterKeyBackup.Parse(backup.Statement.Span).Value;
        var birth = BirthRecord.Parse(whole.Evidence.Birth.Document.Span).Value;
        return new(whole.Key, birth.KeyId, birth.Kind.Custody().Name(), [whole.Node.Cluster]);
    }
}
