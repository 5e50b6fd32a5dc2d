using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Dealing;

/// <summary>The forms in which a whole key is written.</summary>
public enum KeyFileForm
{
    /// <summary>An extended private key of BIP-32.</summary>
    Xprv,

    /// <summary>PKCS#8 in PEM, unencrypted.</summary>
    Pkcs8,

    /// <summary>The scalar as 64 hex digits, in its group's byte order.</summary>
    Hex,
}

/// <summary>A private key as the text of a file, with a line end. It is never a string: it goes from locked memory into a stream.</summary>
public sealed class KeyFileText : IDisposable
{
    private const int Room = 512;

    private readonly SecretBytes _text;

    private KeyFileText(KeyFileForm form, Span<byte> room, int length)
    {
        room[length] = (byte)'\n';
        (Form, _text) = (form, SecretBytes.Take(room[..(length + 1)]));
    }

    /// <summary>Its form.</summary>
    public KeyFileForm Form { get; }

    // PrivateKeyInfo (RFC 5958) of an ECPrivateKey (RFC 5915) on P-256: what stands before the scalar, and before the public key.
    private static ReadOnlySpan<byte> BeforeScalar =>
        Convert.FromHexString("308187020100301306072a8648ce3d020106082a8648ce3d030107046d306b0201010420");

    private static ReadOnlySpan<byte> BeforePoint => [0xA1, 0x44, 0x03, 0x42, 0x00];

    /// <summary>Writes it to a stream, which must have no buffer.</summary>
    public void WriteTo(Stream stream)
    {
        ArgumentNullException.ThrowIfNull(stream);
        Span<byte> text = stackalloc byte[_text.Length];
        try
        {
            _text.CopyTo(text);
            stream.Write(text);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(text);
        }
    }

    /// <summary>Wipes it.</summary>
    public void Dispose() => _text.Dispose();

    internal static KeyFileText Xprv(ExtendedPrivateKey key)
    {
        Span<byte> text = stackalloc byte[Room];
        key.WriteTextVarTime(text[..ExtendedPrivateKey.TextLength]);
        return new KeyFileText(KeyFileForm.Xprv, text, ExtendedPrivateKey.TextLength);
    }

    internal static KeyFileText Hex(SecretScalar secret)
    {
        Span<byte> scalar = stackalloc byte[PrimeGroup.ScalarLength],
            text = stackalloc byte[Room];
        using (var bytes = secret.ToSecret())
            bytes.CopyTo(scalar);
        _ = Convert.TryToHexStringLower(scalar, text, out var length);
        CryptographicOperations.ZeroMemory(scalar);
        return new KeyFileText(KeyFileForm.Hex, text, length);
    }

    internal static KeyFileText Pkcs8(SecretScalar secret)
    {
        using var info = new SecretBuffer();
        info.Write(BeforeScalar);
        secret.WriteTo(info);
        info.Write(BeforePoint);
        info.Write(P256PublicKey.Of(secret.TimesGenerator()).Bytes);

        Span<byte> der = stackalloc byte[info.Length],
            text = stackalloc byte[Room];
        using (var bytes = info.ToSecret())
            bytes.CopyTo(der);
        _ = PemEncoding.TryWriteUtf8("PRIVATE KEY"u8, der, text, out var length);
        CryptographicOperations.ZeroMemory(der);
        return new KeyFileText(KeyFileForm.Pkcs8, text, length);
    }
}
