using System.Runtime.InteropServices;

namespace VaultGrid.Crypto.Native;

/// <content>RSA without a padding, which the platform doesn't offer.</content>
internal static unsafe partial class OpenSsl
{
    // EVP_PKEY *d2i_AutoPrivateKey(EVP_PKEY **a, const unsigned char **pp, long length); NULL = failed
    [LibraryImport(Library, EntryPoint = "d2i_AutoPrivateKey")]
    internal static partial nint ReadPrivateKey(nint reused, byte** der, CLong length);

    // void EVP_PKEY_free(EVP_PKEY *key)
    [LibraryImport(Library, EntryPoint = "EVP_PKEY_free")]
    internal static partial void FreePrivateKey(nint key);

    // EVP_PKEY_CTX *EVP_PKEY_CTX_new(EVP_PKEY *pkey, ENGINE *e); NULL = failed
    [LibraryImport(Library, EntryPoint = "EVP_PKEY_CTX_new")]
    internal static partial nint NewKeyContext(nint key, nint engine);

    // void EVP_PKEY_CTX_free(EVP_PKEY_CTX *ctx)
    [LibraryImport(Library, EntryPoint = "EVP_PKEY_CTX_free")]
    internal static partial void FreeKeyContext(nint context);

    // int EVP_PKEY_decrypt_init(EVP_PKEY_CTX *ctx)
    [LibraryImport(Library, EntryPoint = "EVP_PKEY_decrypt_init")]
    internal static partial int BeginDecryption(nint context);

    // int EVP_PKEY_CTX_ctrl_str(EVP_PKEY_CTX *ctx, const char *type, const char *value)
    [LibraryImport(Library, EntryPoint = "EVP_PKEY_CTX_ctrl_str")]
    internal static partial int SetKeyOption(nint context, ReadOnlySpan<byte> terminatedName, ReadOnlySpan<byte> terminatedValue);

    // int EVP_PKEY_decrypt(EVP_PKEY_CTX *ctx, unsigned char *out, size_t *outlen, const unsigned char *in, size_t inlen)
    [LibraryImport(Library, EntryPoint = "EVP_PKEY_decrypt")]
    internal static partial int Decrypt(nint context, Span<byte> output, ref nuint length, ReadOnlySpan<byte> input, nuint inputLength);
}
