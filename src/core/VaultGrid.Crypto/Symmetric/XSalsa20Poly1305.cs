using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto;

/// <summary>
/// NaCl's secretbox, of libsodium: the tag, then the ciphertext. The caller sees to it that no nonce comes twice under a key.
/// </summary>
public static class XSalsa20Poly1305
{
    /// <summary>Bytes of a key, a nonce and a tag.</summary>
    public const int KeyLength = 32,
        NonceLength = 24,
        TagLength = 16;

    /// <summary>Encrypts and authenticates.</summary>
    public static byte[] Seal(SecretBytes key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> message)
    {
        Require(key, nonce);
        var box = new byte[TagLength + message.Length];
        var code = Sodium.SecretBox(box, message, (ulong)message.Length, nonce, key.Handle);
        NativeCallException.ThrowUnless(code == 0, code, "crypto_secretbox_easy");
        return box;
    }

    /// <summary>The message; null where the box was not made with this key and nonce.</summary>
    public static byte[]? Open(SecretBytes key, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> box)
    {
        Require(key, nonce);
        if (box.Length < TagLength)
            return null;
        var message = new byte[box.Length - TagLength];
        return Sodium.SecretBoxOpen(message, box, (ulong)box.Length, nonce, key.Handle) == 0 ? message : null;
    }

    private static void Require(SecretBytes key, ReadOnlySpan<byte> nonce)
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentOutOfRangeException.ThrowIfNotEqual(key.Length, KeyLength);
        ArgumentOutOfRangeException.ThrowIfNotEqual(nonce.Length, NonceLength);
        Sodium.Ready();
    }
}
