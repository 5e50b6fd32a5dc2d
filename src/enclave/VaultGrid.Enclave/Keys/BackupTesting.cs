namespace VaultGrid.Enclave;

/// <summary>Tests backups of keys and of shares: opens one exactly as a restore does, wipes what it held, and signs that it did.</summary>
internal sealed class BackupTesting(EnclaveClock clock, Standing standing, KeyRestoring keys, BackupOpening opening)
{
    /// <summary>Answers a signed <see cref="BackupProof"/>; nothing changes but the audit log.</summary>
    public Outcome<SignedStatement> Verify(VerifyBackupCall call, CallContext context)
    {
        var state = context.State;
        if (!standing.Member(state).Then(_ => RestoreDocument.Parse(call.Document.Span)).Is(out var document, out var refusal))
            return refusal;
        var opened = ShareBackup.Parse(document.Backup.Statement.Span).Is(out var share, out _)
            ? OpenShare(share, document.Pieces, state)
            : ClusterKeyBackup.Parse(document.Backup.Statement.Span).Then(backup => OpenKey(backup, document.Pieces, state));
        if (!opened.Is(out var tested, out refusal))
            return refusal;

        var numbers = string.Join(',', document.Pieces.Select(piece => piece.Number));
        context.Note(new AuditNote("backup.verify") { Key = tested.Key, Subject = $"{tested.Backup} pieces {numbers}" });
        var proof = new BackupProof(state.Node, clock.NowInSeconds, tested.Key, Hash256.Sha256(call.Document.Span)).ToBytes();
        return new SignedStatement(proof, state.Certificate!.Der, state.Identity!.Key!.Sign(proof));
    }

    private Outcome<(Hash256 Key, Hash256 Backup)> OpenKey(ClusterKeyBackup backup, IReadOnlyList<OpenedPiece> pieces, VaultState state)
    {
        if (state.Deleted.Find(backup.Key) is not null)
            return new Refusal(RefusalCode.KeyUnknown, "the key of this backup was deleted here, and would not be restored");
        if (!keys.Open(backup, pieces, state).Is(out var key, out var refusal))
            return refusal;
        key.Dispose();
        return (backup.Key, backup.Hash());
    }

    // Of any version, but only this node's own: no enclave is to see two shares.
    private Outcome<(Hash256 Key, Hash256 Backup)> OpenShare(ShareBackup backup, IReadOnlyList<OpenedPiece> pieces, VaultState state)
    {
        var key = backup.Certified.Version.Key;
        if (backup.Node != state.Node)
            return new Refusal(RefusalCode.StateConflict, $"the backup is of the share of node {backup.Node}, and is tested there");
        if (
            !state
                .Keys.FindShared(key)
                .Then(found => opening.Open(backup, found.Share.Key.Group, pieces))
                .Is(out var share, out var refusal)
        )
            return refusal;
        share.Dispose();
        return (key, backup.Hash());
    }
}
