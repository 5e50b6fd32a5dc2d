namespace VaultGrid.Enclave;

/// <summary>Tests backups of keys and of shares: opens one exactly as a restore does, wipes what it held, and signs that it did.</summary>
internal sealed class BackupTesting(EnclaveClock clock, Standing standing, KeyRestoring keys, BackupOpening opening)
{
    /// <summary>Answers a signed <see cref="BackupProof"/>, or <see cref="ShareOpenings"/>; nothing changes but the audit log.</summary>
    public Outcome<SignedStatement> Verify(VerifyBackupCall call, CallContext context)
    {
        var state = context.State;
        if (OpeningsQuestion.Parse(call.Document.Span).Is(out var question, out _))
            return Signed(OpenedShares.Of(question.Version, state).ToBytes(), state);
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
        return Signed(proof, state);
    }

    private static SignedStatement Signed(byte[] statement, VaultState state) =>
        new(statement, state.Certificate!.Der, state.Identity!.Key!.Sign(statement));

    private Outcome<(Hash256 Key, Hash256 Backup)> OpenKey(ClusterKeyBackup backup, IReadOnlyList<OpenedPiece> pieces, VaultState state)
    {
        if (state.Deleted.Find(backup.Key) is not null)
            return new Refusal(RefusalCode.KeyUnknown, "the key of this backup was deleted here, and would not be restored");
        if (!keys.Open(backup, pieces, state).Is(out var key, out var refusal))
            return refusal;
        key.Dispose();
        return (backup.Key, backup.Hash());
    }

    private Outcome<(Hash256 Key, Hash256 Backup)> OpenShare(ShareBackup backup, IReadOnlyList<OpenedPiece> pieces, VaultState state)
    {
        var key = backup.Certified.Version.Key;
        var opened = state
            .Keys.FindShared(key)
            .Then(found =>
                BackupLife
                    .CheckOpener(backup, state.Self, found.Share.Certified.Version)
                    .Then(_ => opening.Open(backup, found.Share.Key.Group, pieces))
            );
        if (!opened.Is(out var share, out var refusal))
            return refusal;
        share.Dispose();
        return (key, backup.Hash());
    }
}
