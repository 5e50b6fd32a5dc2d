using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>
/// Opens what a backup holds with the pieces of a quorum of administrators, each of whom sealed theirs to this enclave's session key.
/// </summary>
internal sealed class BackupOpening(SessionKeys sessions)
{
    /// <summary>Opens it with every piece given, so that success speaks for each; <c>approval.quorum</c>, <c>input.malformed</c>.</summary>
    /// <param name="opened">The opened pieces.</param>
    /// <param name="quorum">How many the backup asks for.</param>
    /// <param name="count">How many it has.</param>
    /// <param name="header">What it is bound to.</param>
    /// <param name="box">What is encrypted.</param>
    public Outcome<SecretBytes> Open(IReadOnlyList<OpenedPiece> opened, byte quorum, int count, byte[] header, ReadOnlyMemory<byte> box)
    {
        var pieces = new Dictionary<PartyIndex, SecretBytes>();
        try
        {
            foreach (var piece in opened)
            {
                if (piece.Number == 0 || piece.Number > count || !TryOpen(piece, header, out var secret))
                    return Unopened(
                        $"piece {piece.Number} is damaged, or was opened for another node, over an hour ago, or before this node's restart"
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
            if (!BackupKey.Combine(pieces, header).Is(out var boxKey, out var refusal))
                return refusal;
            using (boxKey)
                return Aes256Gcm.Open(boxKey, box.Span, header).Is(out var content, out _)
                    ? content
                    : Unopened("the backup or a piece is damaged");
        }
        finally
        {
            foreach (var piece in pieces.Values)
                piece.Dispose();
        }
    }

    private bool TryOpen(OpenedPiece piece, byte[] header, out SecretBytes opened)
    {
        opened = null!;
        if (sessions.Find(piece.SessionKey) is not { } own || !own.TryHold(out var held))
            return false;
        using (held)
        {
            return SealedBox.Open(held.Value, header, header, piece.Sealed.Span).Is(out opened!, out _);
        }
    }

    private static Refusal Unopened(string why) => new(RefusalCode.InputMalformed, $"the backup doesn't open with these pieces: {why}");
}
