using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>Encrypts what a backup holds, so that a quorum of the administrators of a key's policy opens it and nobody else.</summary>
internal sealed class BackupSealing(CertificateGate certificates)
{
    /// <summary>The checks of recovery keys.</summary>
    public RecoveryKeys Recovery { get; } = new(certificates);

    /// <summary>
    /// All of the policy's administrators, in its order, by certificates that count now; <c>approval.stranger</c>, <c>certificate.*</c>.
    /// </summary>
    public Outcome<List<CertificateKey>> Administrators(IReadOnlyList<ReadOnlyMemory<byte>> given, KeyPolicy policy, VaultState state)
    {
        var keys = new List<CertificateKey>();
        foreach (var der in given)
        {
            if (
                !certificates
                    .Cache.Parse(der.Span)
                    .Then(parsed => certificates.Now(parsed, CertificateRole.Admin, state.Authorities!))
                    .Is(out var admin, out var refusal)
            )
                return refusal;
            if (keys.Count >= policy.Admins.Length || policy.Admins[keys.Count] != PolicyAdmin.Of(admin))
                return Strangers(policy);
            keys.Add(admin.Key);
        }

        return keys.Count == policy.Admins.Length ? keys : Strangers(policy);
    }

    /// <summary>Encrypts a secret under a fresh key, and that key's pieces to each administrator.</summary>
    /// <param name="secret">The secret; stays the caller's.</param>
    /// <param name="quorum">How many pieces open it.</param>
    /// <param name="administrators">Who gets one.</param>
    /// <param name="header">What all of it is bound to.</param>
    /// <param name="boxHeader">What the secret is bound to, where that is more.</param>
    public static (IReadOnlyList<BackupPiece> Pieces, byte[] Box) Seal(
        SecretBytes secret,
        int quorum,
        List<CertificateKey> administrators,
        byte[] header,
        byte[]? boxHeader = null
    )
    {
        var (boxKey, pieces) = BackupKey.Split(quorum, administrators.Count, header);
        try
        {
            return (
                [.. administrators.Select((admin, i) => PieceBinding.Seal(admin, header, pieces[i]))],
                Aes256Gcm.Seal(boxKey, secret.Span, boxHeader ?? header)
            );
        }
        finally
        {
            boxKey.Dispose();
            foreach (var piece in pieces)
                piece.Dispose();
        }
    }

    private static Refusal Strangers(KeyPolicy policy) =>
        new(
            RefusalCode.ApprovalStranger,
            $"a backup is for all administrators of '{policy.KeyId}', in the order of its policy, and for nobody else"
        );
}
