using VaultGrid.Ceremony.Keys;
using VaultGrid.Protocols;

namespace VaultGrid.Dealing;

/// <summary>Collects the administrators' pieces of a key's backups, and opens the boxes with them.</summary>
/// <param name="set">The backups.</param>
/// <param name="warn">Told of each piece that is passed over.</param>
public sealed class OpenedPieces(BackupSet set, Action<string> warn) : IDisposable
{
    private readonly Dictionary<KeptBackup, Dictionary<PartyIndex, SecretBytes>> _pieces = set.Backups.ToDictionary(
        backup => backup,
        _ => new Dictionary<PartyIndex, SecretBytes>()
    );

    /// <summary>Opens every piece that is sealed to an administrator's key, or to a recovery key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="name">Its name in messages.</param>
    /// <returns>Done where one opened; <c>approval.stranger</c> where none is for it; else why the last didn't open.</returns>
    public Outcome<Done> Add(SigningKey key, string name)
    {
        ArgumentNullException.ThrowIfNull(key);
        Outcome<Done> result = new Refusal(RefusalCode.ApprovalStranger, $"{name} has no piece in these backups");
        foreach (var backup in set.Backups)
        {
            foreach (var (place, piece) in backup.Pieces.Index().Where(each => each.Item.Admin == key.Public.Hash))
            {
                var decrypted = key.Open(piece.Sealed.Span, backup.Header);
                if (decrypted.Then(plain => PieceBinding.PieceOf(plain, backup.Header)).Is(out var opened, out var refusal))
                {
                    Keep(backup, place + 1, opened);
                    result = default(Done);
                    continue;
                }

                warn($"{name} doesn't open its piece of {backup.File}: {refusal.Detail}");
                if (result.Refusal is not null)
                    result = refusal with { Detail = $"{name} opens none of its pieces" };
            }
        }

        return result;
    }

    /// <summary>Opens what an administrator has handed over.</summary>
    /// <param name="handed">The pieces.</param>
    /// <param name="recipient">The key of the person who recovers.</param>
    /// <param name="name">The file's name in messages.</param>
    /// <returns>Done where one opened; else <c>approval.stranger</c>, <c>input.malformed</c>.</returns>
    public Outcome<Done> Add(HandedPieces handed, SigningKey recipient, string name)
    {
        ArgumentNullException.ThrowIfNull(handed);
        ArgumentNullException.ThrowIfNull(recipient);
        if (handed.Recipient != recipient.Public.Hash)
            return new Refusal(RefusalCode.ApprovalStranger, $"{name} is sealed to another recipient's key, {handed.Recipient}");
        Outcome<Done> result = new Refusal(RefusalCode.InputMalformed, $"{name} was made from other backups than these, or is damaged");
        foreach (var (piece, backup) in handed.Pieces.Join(set.Backups, piece => piece.Backup, backup => backup.Hash, ValueTuple.Create))
        {
            var header = HandedPiece.Header(piece.Backup, piece.Number);
            if (
                piece.Number == 0
                || piece.Number > backup.Pieces.Count
                || !recipient.Open(piece.Sealed.Span, header).Is(out var opened, out _)
            )
            {
                warn($"{name} has a damaged piece of {backup.File}");
                continue;
            }

            Keep(backup, piece.Number, opened);
            result = default(Done);
        }

        return result;
    }

    /// <summary>Seals all that is open to the person who recovers.</summary>
    public HandedPieces HandTo(CertificateKey recipient)
    {
        ArgumentNullException.ThrowIfNull(recipient);
        var pieces =
            from backup in set.Backups
            from piece in _pieces[backup]
            let number = piece.Key.Value
            select new HandedPiece(backup.Hash, number, recipient.Seal(HandedPiece.Header(backup.Hash, number), piece.Value));
        return new HandedPieces(recipient.Hash, [.. pieces]);
    }

    /// <summary>Wipes the pieces.</summary>
    public void Dispose()
    {
        foreach (var piece in _pieces.Values.SelectMany(ofBackup => ofBackup.Values))
            piece.Dispose();
    }

    /// <summary>What a backup holds; <c>approval.quorum</c>, <c>input.malformed</c>.</summary>
    internal Outcome<SecretBytes> Open(KeptBackup backup)
    {
        var pieces = _pieces[backup];
        if (pieces.Count < backup.Quorum)
            return new Refusal(
                RefusalCode.ApprovalQuorum,
                $"{backup.File} opens with the pieces of {backup.Quorum} administrators, and {pieces.Count} came{Absent(backup)}"
            );
        if (Open(backup, pieces) is { } content)
            return content;

        // Nothing but the box tells a wrong piece from a right one. With one to spare, a single wrong one is found.
        foreach (var doubted in pieces.Keys.Where(_ => pieces.Count > backup.Quorum))
        {
            if (Open(backup, pieces.Where(piece => piece.Key != doubted).ToDictionary()) is not { } opened)
                continue;
            warn($"piece {doubted} of {backup.File} is wrong");
            return opened;
        }

        return new Refusal(RefusalCode.InputMalformed, $"{backup.File} doesn't open: the file is damaged, or a piece is wrong");
    }

    private static SecretBytes? Open(KeptBackup backup, Dictionary<PartyIndex, SecretBytes> pieces)
    {
        if (!BackupKey.Combine(pieces, backup.Header).Is(out var key, out _))
            return null;
        using (key)
            return Aes256Gcm.Open(key, backup.Box.Span, backup.BoxHeader).Is(out var content, out _) ? content : null;
    }

    private string Absent(KeptBackup backup)
    {
        var absent = backup.Policy?.Admins.Where((_, place) => !_pieces[backup].ContainsKey(new PartyIndex(place + 1)));
        return absent is null ? "" : $": none of {string.Join(", ", absent.Select(admin => admin.Identity))}";
    }

    private void Keep(KeptBackup backup, int number, SecretBytes piece)
    {
        if (!_pieces[backup].TryAdd(new PartyIndex(number), piece))
            piece.Dispose();
    }
}
