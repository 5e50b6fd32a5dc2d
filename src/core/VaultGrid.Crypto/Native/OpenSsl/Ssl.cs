using System.Runtime.InteropServices;

namespace VaultGrid.Crypto.Native;

/// <summary>
/// libssl of OpenSSL 3, for TLS with pre-shared keys, which the platform doesn't offer. Constants are those of ssl.h; 1 says done, unless
/// told otherwise.
/// </summary>
internal static unsafe partial class Ssl
{
    public const string Library = "ssl";

    public const int Tls12 = 0x0303,
        VerifyPeer = 1;
    public const int ControlSessionCache = 44,
        ControlLeastVersion = 123;
    public const int ErrorWantRead = 2,
        ErrorZeroReturn = 6;
    public const ulong OptionCleansePlaintext = 1 << 1,
        OptionAllowNoDhe = 1 << 10,
        OptionNoTicket = 1 << 14,
        OptionNoRenegotiation = 1 << 30;

    // const SSL_METHOD *TLS_method(void)
    [LibraryImport(Library, EntryPoint = "TLS_method")]
    internal static partial nint Method();

    // SSL_CTX *SSL_CTX_new(const SSL_METHOD *method); NULL = failed
    [LibraryImport(Library, EntryPoint = "SSL_CTX_new")]
    internal static partial nint NewContext(nint method);

    // long SSL_CTX_ctrl(SSL_CTX *ctx, int cmd, long larg, void *parg)
    [LibraryImport(Library, EntryPoint = "SSL_CTX_ctrl")]
    internal static partial nint Control(nint context, int command, nint number, nint pointer);

    // uint64_t SSL_CTX_set_options(SSL_CTX *ctx, uint64_t options)
    [LibraryImport(Library, EntryPoint = "SSL_CTX_set_options")]
    internal static partial ulong SetOptions(nint context, ulong options);

    // uint64_t SSL_CTX_clear_options(SSL_CTX *ctx, uint64_t options)
    [LibraryImport(Library, EntryPoint = "SSL_CTX_clear_options")]
    internal static partial ulong ClearOptions(nint context, ulong options);

    // int SSL_CTX_set_cipher_list(SSL_CTX *ctx, const char *str)
    [LibraryImport(Library, EntryPoint = "SSL_CTX_set_cipher_list")]
    internal static partial int SetTls12Suites(nint context, ReadOnlySpan<byte> names);

    // int SSL_CTX_set_ciphersuites(SSL_CTX *ctx, const char *str)
    [LibraryImport(Library, EntryPoint = "SSL_CTX_set_ciphersuites")]
    internal static partial int SetTls13Suites(nint context, ReadOnlySpan<byte> names);

    // int SSL_CTX_set_num_tickets(SSL_CTX *ctx, size_t num_tickets)
    [LibraryImport(Library, EntryPoint = "SSL_CTX_set_num_tickets")]
    internal static partial int SetTickets(nint context, nuint count);

    // void SSL_CTX_set_psk_client_callback(SSL_CTX *ctx, SSL_psk_client_cb_func cb)
    [LibraryImport(Library, EntryPoint = "SSL_CTX_set_psk_client_callback")]
    internal static partial void OnClientKey(nint context, delegate* unmanaged<nint, byte*, byte*, uint, byte*, uint, uint> callback);

    // void SSL_CTX_set_psk_server_callback(SSL_CTX *ctx, SSL_psk_server_cb_func cb)
    [LibraryImport(Library, EntryPoint = "SSL_CTX_set_psk_server_callback")]
    internal static partial void OnServerKey(nint context, delegate* unmanaged<nint, byte*, byte*, uint, uint> callback);

    // SSL *SSL_new(SSL_CTX *ctx); NULL = failed
    [LibraryImport(Library, EntryPoint = "SSL_new")]
    internal static partial SslHandle New(nint context);

    // void SSL_free(SSL *ssl)
    [LibraryImport(Library, EntryPoint = "SSL_free")]
    internal static partial void Free(nint ssl);

    // void SSL_set_verify(SSL *ssl, int mode, SSL_verify_cb callback)
    [LibraryImport(Library, EntryPoint = "SSL_set_verify")]
    internal static partial void SetVerify(SslHandle ssl, int mode, nint callback);

    // void SSL_set_bio(SSL *ssl, BIO *rbio, BIO *wbio); takes both over
    [LibraryImport(Library, EntryPoint = "SSL_set_bio")]
    internal static partial void SetBuffers(SslHandle ssl, nint incoming, nint outgoing);

    // int SSL_connect(SSL *ssl)
    [LibraryImport(Library, EntryPoint = "SSL_connect")]
    internal static partial int Connect(SslHandle ssl);

    // int SSL_accept(SSL *ssl)
    [LibraryImport(Library, EntryPoint = "SSL_accept")]
    internal static partial int Accept(SslHandle ssl);

    // int SSL_read(SSL *ssl, void *buf, int num); the number of bytes
    [LibraryImport(Library, EntryPoint = "SSL_read")]
    internal static partial int Decrypt(SslHandle ssl, Span<byte> buffer, int length);

    // int SSL_write(SSL *ssl, const void *buf, int num); the number of bytes
    [LibraryImport(Library, EntryPoint = "SSL_write")]
    internal static partial int Encrypt(SslHandle ssl, ReadOnlySpan<byte> buffer, int length);

    // int SSL_shutdown(SSL *ssl); 0 = sent, and the peer's is still to come
    [LibraryImport(Library, EntryPoint = "SSL_shutdown")]
    internal static partial int Shutdown(SslHandle ssl);

    // int SSL_get_error(const SSL *ssl, int ret)
    [LibraryImport(Library, EntryPoint = "SSL_get_error")]
    internal static partial int ErrorOf(SslHandle ssl, int result);

    // const SSL_CIPHER *SSL_get_current_cipher(const SSL *ssl)
    [LibraryImport(Library, EntryPoint = "SSL_get_current_cipher")]
    internal static partial nint SuiteOf(SslHandle ssl);

    // uint16_t SSL_CIPHER_get_protocol_id(const SSL_CIPHER *c)
    [LibraryImport(Library, EntryPoint = "SSL_CIPHER_get_protocol_id")]
    internal static partial ushort NumberOf(nint suite);

    // const BIO_METHOD *BIO_s_mem(void)
    [LibraryImport(OpenSsl.Library, EntryPoint = "BIO_s_mem")]
    internal static partial nint InMemory();

    // BIO *BIO_new(const BIO_METHOD *type); NULL = failed
    [LibraryImport(OpenSsl.Library, EntryPoint = "BIO_new")]
    internal static partial nint NewBuffer(nint method);

    // int BIO_write(BIO *b, const void *data, int dlen); the number of bytes
    [LibraryImport(OpenSsl.Library, EntryPoint = "BIO_write")]
    internal static partial int Put(nint buffer, ReadOnlySpan<byte> bytes, int length);

    // int BIO_read(BIO *b, void *data, int dlen); the number of bytes, -1 = empty
    [LibraryImport(OpenSsl.Library, EntryPoint = "BIO_read")]
    internal static partial int Take(nint buffer, Span<byte> bytes, int length);

    // unsigned long ERR_peek_error(void)
    [LibraryImport(OpenSsl.Library, EntryPoint = "ERR_peek_error")]
    internal static partial nuint FirstError();

    // const char *ERR_reason_error_string(unsigned long e); NULL = unknown
    [LibraryImport(OpenSsl.Library, EntryPoint = "ERR_reason_error_string")]
    internal static partial nint ReasonOf(nuint error);
}
