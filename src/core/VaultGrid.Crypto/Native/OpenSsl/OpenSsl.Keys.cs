using System.Runtime.InteropServices;

namespace VaultGrid.Crypto.Native;

/// <content>EC keys that sign elsewhere. OpenSSL 3 calls these functions deprecated; only TLS with a key on a token uses them.</content>
internal static unsafe partial class OpenSsl
{
    // EC_KEY *EC_KEY_new_by_curve_name(int nid); NULL = failed
    [LibraryImport(Library, EntryPoint = "EC_KEY_new_by_curve_name")]
    internal static partial nint NewKey(int curve);

    // void EC_KEY_free(EC_KEY *key)
    [LibraryImport(Library, EntryPoint = "EC_KEY_free")]
    internal static partial void FreeKey(nint key);

    // int EC_KEY_oct2key(EC_KEY *key, const unsigned char *buf, size_t len, BN_CTX *ctx)
    [LibraryImport(Library, EntryPoint = "EC_KEY_oct2key")]
    internal static partial int SetKeyPoint(nint key, ReadOnlySpan<byte> point, nuint length, nint context);

    // int EC_KEY_set_method(EC_KEY *key, const EC_KEY_METHOD *meth)
    [LibraryImport(Library, EntryPoint = "EC_KEY_set_method")]
    internal static partial int SetKeyMethod(nint key, nint method);

    // const EC_KEY_METHOD *EC_KEY_OpenSSL(void)
    [LibraryImport(Library, EntryPoint = "EC_KEY_OpenSSL")]
    internal static partial nint DefaultKeyMethod();

    // EC_KEY_METHOD *EC_KEY_METHOD_new(const EC_KEY_METHOD *meth); NULL = failed
    [LibraryImport(Library, EntryPoint = "EC_KEY_METHOD_new")]
    internal static partial nint NewKeyMethod(nint copied);

    // void EC_KEY_METHOD_set_init(EC_KEY_METHOD *meth, init, void (*finish)(EC_KEY *key), copy, set_group, set_private, set_public)
    [LibraryImport(Library, EntryPoint = "EC_KEY_METHOD_set_init")]
    internal static partial void OnKeyLife(
        nint method,
        nint init,
        delegate* unmanaged<nint, void> finish,
        nint copy,
        nint setGroup,
        nint setPrivate,
        nint setPublic
    );

    // void EC_KEY_METHOD_set_sign(EC_KEY_METHOD *meth, int (*sign)(int type, const unsigned char *dgst, int dlen, unsigned char *sig,
    //   unsigned int *siglen, const BIGNUM *kinv, const BIGNUM *r, EC_KEY *eckey), sign_setup, sign_sig)
    [LibraryImport(Library, EntryPoint = "EC_KEY_METHOD_set_sign")]
    internal static partial void OnKeySign(
        nint method,
        delegate* unmanaged<int, byte*, int, byte*, uint*, nint, nint, nint, int> sign,
        nint setup,
        nint signToNumbers
    );
}
