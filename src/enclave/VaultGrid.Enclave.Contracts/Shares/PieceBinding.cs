using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Binds a piece to its backup, so that no holder can put another share's pieces into its own file and have them opened. A sealed box does
/// that by itself. OAEP has no label here, so for an RSA key the header's hash goes in behind the piece.
/// </summary>
public static class PieceBinding
{
    private const int PieceLength = 32;

    /// <summary>Encrypts a piece, which stays the caller's, for an administrator's key or recovery key.</summary>
    public static BackupPiece Seal(CertificateKey recipient, ReadOnlySpan<byte> header, SecretBytes piece)
    {
        ArgumentNullException.ThrowIfNull(recipient);
        using var together = new SecretBuffer(PieceLength + Hash256.Length);
        together.Write(piece);
        if (recipient.IsRsa)
            together.Write(Hash256.Sha256(header).AsSpan());
        using var plaintext = together.ToSecret();
        return new BackupPiece(recipient.Hash, recipient.Seal(header, plaintext));
    }

    /// <summary>Takes a plaintext over, and gives the piece in it; <c>input.malformed</c> where that is another backup's.</summary>
    /// <remarks>A bare piece passes: it is from a sealed box, or from an enclave up to 0.4.0.</remarks>
    public static Outcome<SecretBytes> PieceOf(SecretBytes plaintext, ReadOnlySpan<byte> header)
    {
        ArgumentNullException.ThrowIfNull(plaintext);
        if (plaintext.Length == PieceLength)
            return plaintext;
        using (plaintext)
        {
            return plaintext.Length == PieceLength + Hash256.Length && HashIn(plaintext) == Hash256.Sha256(header)
                ? plaintext.Slice(0, PieceLength)
                : new Refusal(RefusalCode.InputMalformed, "it was made for another backup or share: the file is damaged or forged");
        }
    }

    private static Hash256 HashIn(SecretBytes plaintext)
    {
        using var tail = plaintext.Slice(PieceLength, Hash256.Length);
        Span<byte> hash = stackalloc byte[Hash256.Length];
        tail.CopyTo(hash);
        return new Hash256(hash);
    }
}
