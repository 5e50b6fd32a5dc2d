using System.Security.Cryptography;

namespace VaultGrid.Testing;

/// <summary>What an administrator's own machine does to restore a backup.</summary>
public static class AdminPiece
{
    /// <summary>Opens the piece of an administrator and seals it to the enclave that restores.</summary>
    public static OpenedPiece Open(
        IReadOnlyList<BackupPiece> pieces,
        byte[] header,
        ForgedCertificate admin,
        int place,
        SessionKeyStatement session,
        Hash256? restore = null
    )
    {
        using var key = P256AgreementKey.Import(SecretBytes.Take(((ECDsa)admin.Key).ExportParameters(true).D!)).Value;
        using var piece = SealedBox.Open(key, header, header, pieces[place].Sealed.Span).Value;
        var to = P256PublicKey.Parse(session.PublicKey.Span).Value;
        var bound = OpenedPiece.Header(header, restore);
        return new OpenedPiece((byte)(place + 1), Hash256.Sha256(session.PublicKey.Span), SealedBox.Seal(to, bound, bound, piece));
    }
}
