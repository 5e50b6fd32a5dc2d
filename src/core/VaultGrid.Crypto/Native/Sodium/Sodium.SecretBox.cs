using System.Runtime.InteropServices;

namespace VaultGrid.Crypto.Native;

internal static partial class Sodium
{
    // int crypto_secretbox_easy(unsigned char *c, const unsigned char *m, unsigned long long mlen, const unsigned char *n, const unsigned
    // char *k); 0 = done
    [LibraryImport(Library, EntryPoint = "crypto_secretbox_easy")]
    internal static partial int SecretBox(
        Span<byte> box,
        ReadOnlySpan<byte> message,
        ulong length,
        ReadOnlySpan<byte> nonce24,
        LockedBlock key32
    );

    // int crypto_secretbox_open_easy(unsigned char *m, const unsigned char *c, unsigned long long clen, const unsigned char *n, const
    // unsigned char *k); 0 = authentic
    [LibraryImport(Library, EntryPoint = "crypto_secretbox_open_easy")]
    internal static partial int SecretBoxOpen(
        Span<byte> message,
        ReadOnlySpan<byte> box,
        ulong length,
        ReadOnlySpan<byte> nonce24,
        LockedBlock key32
    );
}
