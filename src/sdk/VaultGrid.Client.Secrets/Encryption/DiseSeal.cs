using System.Security.Cryptography;

namespace VaultGrid.Client.Secrets;

/// <summary>What DiSE encrypts of a long message: its file key, and the hash of all that this key has encrypted.</summary>
internal static class DiseSeal
{
    private static int Length => Label.Length + Hash256.Length + FileKeyWrap.KeyLength;

    private static ReadOnlySpan<byte> Label => "VaultGrid/dise/3"u8;

    /// <summary>True for a message that could pass for a seal. None is encrypted directly, so no file can be given another form.</summary>
    public static bool LooksLikeOne(ReadOnlySpan<byte> message) =>
        message.Length == Length && CryptographicOperations.FixedTimeEquals(message[..Label.Length], Label);

    public static SecretBytes Of(Hash256 payload, SecretBytes fileKey)
    {
        using var seal = new SecretBuffer(Length);
        seal.Write(Label);
        seal.Write(payload.AsSpan());
        seal.Write(fileKey);
        return seal.ToSecret();
    }

    /// <summary>The file key, which the caller disposes of; null unless the seal is that of this payload.</summary>
    public static SecretBytes? Open(SecretBytes seal, Hash256 payload)
    {
        if (seal.Length != Length)
            return null;
        var head = new byte[Length - FileKeyWrap.KeyLength];
        using (var part = seal.Slice(0, head.Length))
            part.CopyTo(head);
        return PublicBytes.Equal(head, [.. Label, .. payload.AsSpan()]) ? seal.Slice(head.Length, FileKeyWrap.KeyLength) : null;
    }
}
