using System.Runtime.InteropServices;

namespace VaultGrid.Crypto.Native;

/// <content>The encryptions of private key files.</content>
internal static unsafe partial class OpenSsl
{
    /// <summary>Room for an EVP_CIPHER_INFO (evp.h: a pointer and 16 bytes), in pointers.</summary>
    public const int CipherInfoWords = 8;

    // X509_ALGOR *d2i_X509_ALGOR(X509_ALGOR **a, const unsigned char **in, long len); NULL = failed
    [LibraryImport(Library, EntryPoint = "d2i_X509_ALGOR")]
    internal static partial nint ReadAlgorithm(nint reused, byte** der, CLong length);

    // void X509_ALGOR_free(X509_ALGOR *a)
    [LibraryImport(Library, EntryPoint = "X509_ALGOR_free")]
    internal static partial void FreeAlgorithm(nint algorithm);

    // unsigned char *PKCS12_pbe_crypt(const X509_ALGOR *algor, const char *pass, int passlen, const unsigned char *in, int inlen, unsigned
    // char **data, int *datalen, int en_de); NULL = failed
    [LibraryImport(Library, EntryPoint = "PKCS12_pbe_crypt")]
    internal static partial byte* Crypt(
        nint algorithm,
        ReadOnlySpan<byte> passphrase,
        int passphraseLength,
        ReadOnlySpan<byte> input,
        int inputLength,
        out nint output,
        out int outputLength,
        int encrypts
    );

    // void CRYPTO_clear_free(void *ptr, size_t num, const char *file, int line)
    [LibraryImport(Library, EntryPoint = "CRYPTO_clear_free")]
    internal static partial void WipeBytes(byte* bytes, nuint length, nint file, int line);

    // int PEM_get_EVP_CIPHER_INFO(char *header, EVP_CIPHER_INFO *cipher)
    [LibraryImport(Library, EntryPoint = "PEM_get_EVP_CIPHER_INFO")]
    internal static partial int ReadPemHeaders(Span<byte> headers, Span<nint> cipher);

    // int PEM_do_header(EVP_CIPHER_INFO *cipher, unsigned char *data, long *len, pem_password_cb *callback, void *u); in place; without a
    // callback u is the passphrase, ended by a zero
    [LibraryImport(Library, EntryPoint = "PEM_do_header")]
    internal static partial int DecryptPem(Span<nint> cipher, Span<byte> data, CLong* length, nint callback, ReadOnlySpan<byte> passphrase);
}
