using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>
/// Opens what a backup holds with the pieces of a quorum of administrators, each of whom sealed theirs to this enclave's session key.
/// </summary>
internal sealed class BackupOpening(SessionKeys sessions)
{
    /// <summary>Opens a cluster's key.</summary>
    public Outcome<SecretBytes> Open(ClusterKeyBackup backup, IReadOnlyList<OpenedPiece> opened) =>
        BoxKey(opened, backup.Quorum, backup.Pieces.Count, backup.Header(), null)
            .Then(key => OpenBox(key, backup.Box.Span, backup.Header()));

    /// <summary>Opens a share, and compares it with the public side of the backup's version.</summary>
    /// <param name="backup">The backup.</param>
    /// <param name="group">The key's group.</param>
    /// <param name="opened">The opened pieces.</param>
    /// <param name="restore">The request that the pieces were opened for, if any: they are of no use for anything else.</param>
    public Outcome<KeyShare> Open(ShareBackup backup, PrimeGroup group, IReadOnlyList<OpenedPiece> opened, Hash256? restore = null) =>
        SharedKey
            .Parse(group, backup.Certified.Version.Shared.Span)
            .Then(shared =>
                BoxKey(opened, backup.Quorum, backup.Pieces.Count, backup.Header(), restore)
                    .Then(key => OpenBox(key, backup.SealedShare.Span, backup.BoxHeader()))
                    .Then(share => KeyShare.Of(new PartyIndex(backup.Share), shared, share))
            );

    private static Outcome<SecretBytes> OpenBox(SecretBytes key, ReadOnlySpan<byte> box, byte[] header)
    {
        using (key)
            return Aes256Gcm.Open(key, box, header).Is(out var content, out _) ? content : Unopened("the backup or a piece is damaged");
    }

    // Every piece given is used, so that success speaks for each.
    private Outcome<SecretBytes> BoxKey(IReadOnlyList<OpenedPiece> opened, byte quorum, int count, byte[] header, Hash256? restore)
    {
        var pieces = new Dictionary<PartyIndex, SecretBytes>();
        try
        {
            foreach (var piece in opened)
            {
                if (piece.Number == 0 || piece.Number > count || !TryOpen(piece, header, restore, out var secret))
                    return Unopened(
                        $"piece {piece.Number} is damaged, or was opened for another node or purpose, over an hour ago, "
                            + "or before this node's restart"
                    );
                if (pieces.TryAdd(new PartyIndex(piece.Number), secret))
                    continue;
                secret.Dispose();
                return Unopened($"piece {piece.Number} is given twice");
            }

            if (pieces.Count < quorum)
                return new Refusal(
                    RefusalCode.ApprovalQuorum,
                    $"the backup opens with the pieces of {quorum} administrators; {pieces.Count} came"
                );
            return BackupKey.Combine(pieces, header);
        }
        finally
        {
            foreach (var piece in pieces.Values)
                piece.Dispose();
        }
    }

    private bool TryOpen(OpenedPiece piece, byte[] header, Hash256? restore, out SecretBytes opened)
    {
        opened = null!;
        if (sessions.Find(piece.SessionKey) is not { } own || !own.TryHold(out var held))
            return false;
        using (held)
        {
            // A command line up to 0.4.0 passes a piece on with its binding.
            var use = OpenedPiece.Header(header, restore);
            return SealedBox
                .Open(held.Value, use, use, piece.Sealed.Span)
                .Then(plain => PieceBinding.PieceOf(plain, header))
                .Is(out opened!, out _);
        }
    }

    private static Refusal Unopened(string why) => new(RefusalCode.InputMalformed, $"the backup doesn't open with these pieces: {why}");
}
