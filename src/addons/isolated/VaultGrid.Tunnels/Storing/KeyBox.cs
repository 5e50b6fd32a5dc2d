using System.Security.Cryptography;

namespace VaultGrid.Tunnels;

/// <summary>
/// A secret from one identity to another, through hands that must not read it (SPEC.md, "Copies and exports"). It opens only with the same
/// sender and context.
/// </summary>
public static class KeyBox
{
    /// <summary>The most bytes of a box around a seed or a scalar.</summary>
    public const int Limit = 256;

    private static Refusal Closed => new(RefusalCode.CallInvalid, "the sealed key was changed, or sealed by or for somebody else");

    public static Outcome<byte[]> Seal(
        SecretIdentity sender,
        PublicIdentity recipient,
        Hash256 context,
        SecretBytes secret,
        RandomNumberGenerator random
    )
    {
        using var ephemeral = SecretBytes.Random(X25519.Length, random);
        var head = X25519.PublicKey(ephemeral);
        using var key = KeyOf(
            Transcript(sender.Public, recipient, head, context),
            X25519.Agree(ephemeral, recipient.AgreementKey),
            sender.Agree(recipient.AgreementKey)
        );
        return key is null
            ? new Refusal(RefusalCode.CallInvalid, "the recipient's key has small order")
            : (byte[])[.. head, .. Aes256Gcm.Seal(key, secret, [])];
    }

    /// <summary>The secret, which the caller disposes of; or <c>call.invalid</c>.</summary>
    public static Outcome<SecretBytes> Open(SecretIdentity recipient, PublicIdentity sender, Hash256 context, ReadOnlySpan<byte> box)
    {
        if (box.Length <= X25519.Length + Aes256Gcm.Overhead)
            return Closed;
        var head = box[..X25519.Length];
        using var key = KeyOf(
            Transcript(sender, recipient.Public, head, context),
            recipient.Agree(head),
            recipient.Agree(sender.AgreementKey)
        );
        return key is not null && Aes256Gcm.Open(key, box[X25519.Length..], []).Is(out var secret, out _) ? secret : Closed;
    }

    private static Hash256 Transcript(PublicIdentity sender, PublicIdentity recipient, ReadOnlySpan<byte> ephemeral, Hash256 context) =>
        Hash256.Of("remote-box", new WireWriter().Put(sender).Put(recipient).Fixed(ephemeral).Hash(context).Written);

    // Null where a key has small order.
    private static SecretBytes? KeyOf(Hash256 transcript, Outcome<SecretBytes> ephemeral, Outcome<SecretBytes> longTerm)
    {
        using var first = ephemeral.Is(out var one, out _) ? one : null;
        using var second = longTerm.Is(out var other, out _) ? other : null;
        if (first is null || second is null)
            return null;
        using var joined = new SecretBuffer(2 * X25519.Length);
        joined.Write(first);
        joined.Write(second);
        using var material = joined.ToSecret();
        return HkdfSha256.Derive(material, transcript.AsSpan(), "VaultGrid/v1/remote-box-key\0"u8, Aes256Gcm.KeyLength);
    }
}
