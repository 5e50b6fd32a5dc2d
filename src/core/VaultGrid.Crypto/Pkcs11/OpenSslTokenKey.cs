using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using System.Security.Cryptography;
using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto.Pkcs11;

/// <summary>
/// Lends a token's key to OpenSSL. <c>SslStream</c> signs only with keys that OpenSSL holds, never through a subclass of
/// <see cref="ECDsa"/>. So this makes an EC_KEY that has the public point alone, and whose method calls back to sign. It needs neither an
/// engine nor a provider.
/// </summary>
[SupportedOSPlatform("linux")]
internal static unsafe class OpenSslTokenKey
{
    private static readonly ConcurrentDictionary<nint, TokenKey> Lent = new();
    private static readonly Lazy<nint> Method = new(NewMethod);

    public static ECDsa Wrap(TokenKey key, P256PublicKey publicKey)
    {
        var native = OpenSsl.NewKey(OpenSsl.P256);
        NativeCallException.ThrowUnless(native != 0, 0, "EC_KEY_new_by_curve_name");
        try
        {
            NativeCallException.ThrowUnless(OpenSsl.SetKeyMethod(native, Method.Value) == 1, 0, "EC_KEY_set_method");
            NativeCallException.ThrowUnless(
                OpenSsl.SetKeyPoint(native, publicKey.Bytes, P256PublicKey.Length, 0) == 1,
                0,
                "EC_KEY_oct2key"
            );
            Lent[native] = key;
            return new ECDsaOpenSsl(native);
        }
        finally
        {
            OpenSsl.FreeKey(native);
        }
    }

    // It lives as long as the process.
    private static nint NewMethod()
    {
        var method = OpenSsl.NewKeyMethod(OpenSsl.DefaultKeyMethod());
        NativeCallException.ThrowUnless(method != 0, 0, "EC_KEY_METHOD_new");
        OpenSsl.OnKeyLife(method, 0, &Finish, 0, 0, 0, 0);
        OpenSsl.OnKeySign(method, &Sign, 0, 0);
        return method;
    }

    [UnmanagedCallersOnly]
    private static int Sign(int type, byte* digest, int digestLength, byte* signature, uint* length, nint inverse, nint r, nint key)
    {
        if (!Lent.TryGetValue(key, out var token))
            return 0;
        try
        {
            // Verified DER of two numbers below the order: it fits the ECDSA_size bytes that OpenSSL provides.
            var signed = token.SignHash(new ReadOnlySpan<byte>(digest, digestLength).ToArray(), RSASignaturePadding.Pss);
            signed.CopyTo(new Span<byte>(signature, signed.Length));
            *length = (uint)signed.Length;
            return 1;
        }
        catch (Exception failed) when (failed is IOException or CryptographicException or ObjectDisposedException)
        {
            // No exception may cross OpenSSL's frames; the handshake fails instead.
            return 0;
        }
    }

    [UnmanagedCallersOnly]
    private static void Finish(nint key)
    {
        if (Lent.TryRemove(key, out var token))
            token.Dispose();
    }
}
