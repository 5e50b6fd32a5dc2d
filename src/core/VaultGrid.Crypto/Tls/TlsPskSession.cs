using System.Net.Security;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using System.Text;
using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto.Tls;

/// <summary>One TLS connection in OpenSSL, between two buffers in memory: it does no I/O and never waits. Thread-safe.</summary>
internal sealed unsafe class TlsPskSession : IDisposable
{
    private static readonly Lazy<nint> Context = new(NewContext);

    // OpenSSL asks for the key on the thread that called it.
    [ThreadStatic]
    private static TlsPskSession? _negotiating;

    private readonly Lock _gate = new();
    private readonly SslHandle _ssl = Ssl.New(Context.Value);
    private readonly nint _incoming = Ssl.NewBuffer(Ssl.InMemory());
    private readonly nint _outgoing = Ssl.NewBuffer(Ssl.InMemory());
    private readonly Func<string, SecretBytes?> _keyOf;
    private readonly bool _isClient;
    private ExceptionDispatchInfo? _callbackFault;

    /// <param name="identity">What a client offers; null for a server.</param>
    /// <param name="keyOf">A copy of an identity's key, which is wiped here.</param>
    public TlsPskSession(string? identity, Func<string, SecretBytes?> keyOf)
    {
        if (_ssl.IsInvalid || _incoming == 0 || _outgoing == 0)
            throw Fault();
        (Identity, _isClient, _keyOf) = (identity ?? "", identity is not null, keyOf);
        Ssl.SetBuffers(_ssl, _incoming, _outgoing);

        // In TLS 1.3 a server may pass over the key and show a certificate instead. No CA is loaded, so none verifies.
        if (_isClient)
            Ssl.SetVerify(_ssl, Ssl.VerifyPeer, 0);
    }

    public string Identity { get; private set; }

    public TlsCipherSuite Suite { get; private set; }

    /// <summary>Goes on with the handshake; false while the peer's records are needed.</summary>
    public bool Negotiate()
    {
        using var held = Enter();
        _negotiating = this;
        var result = _isClient ? Ssl.Connect(_ssl) : Ssl.Accept(_ssl);
        _negotiating = null;
        _callbackFault?.Throw();
        if (result != 1)
            return Ssl.ErrorOf(_ssl, result) == Ssl.ErrorWantRead ? false : throw Fault();
        Suite = (TlsCipherSuite)Ssl.NumberOf(Ssl.SuiteOf(_ssl));
        return true;
    }

    /// <summary>How many bytes were decrypted; 0 once the peer has closed, null while its records are needed.</summary>
    public int? Decrypt(Span<byte> plaintext)
    {
        using var held = Enter();
        var count = Ssl.Decrypt(_ssl, plaintext, plaintext.Length);
        return count > 0
            ? count
            : Ssl.ErrorOf(_ssl, count) switch
            {
                Ssl.ErrorWantRead => null,
                Ssl.ErrorZeroReturn => 0,
                _ => throw Fault(),
            };
    }

    public void Encrypt(ReadOnlySpan<byte> plaintext)
    {
        using var held = Enter();
        if (Ssl.Encrypt(_ssl, plaintext, plaintext.Length) != plaintext.Length)
            throw Fault();
    }

    public void Shutdown()
    {
        using var held = Enter();
        if (Ssl.Shutdown(_ssl) < 0)
            throw Fault();
    }

    public void PutIncoming(ReadOnlySpan<byte> records)
    {
        using var held = Enter();
        if (Ssl.Put(_incoming, records, records.Length) != records.Length)
            throw Fault();
    }

    public int TakeOutgoing(Span<byte> records)
    {
        using var held = Enter();
        return Math.Max(0, Ssl.Take(_outgoing, records, records.Length));
    }

    public void Dispose()
    {
        lock (_gate)
            _ssl.Dispose();
    }

    private Lock.Scope Enter()
    {
        // SSL_get_error reads the thread's queue, in which others may have left something.
        OpenSsl.ClearErrors();
        var held = _gate.EnterScope();
        if (!_ssl.IsClosed)
            return held;
        held.Dispose();
        throw new ObjectDisposedException(nameof(TlsPskStream));
    }

    private static nint NewContext()
    {
        var context = Ssl.NewContext(Ssl.Method());

        // Only suites with an ephemeral exchange: a key that leaks later opens no recorded connection. TLS 1.3 ties an external key to
        // SHA-256.
        if (
            context == 0
            || Ssl.Control(context, Ssl.ControlLeastVersion, Ssl.Tls12, 0) != 1
            || Ssl.SetTls12Suites(context, "ECDHE-PSK-CHACHA20-POLY1305:ECDHE-PSK-AES128-CBC-SHA256\0"u8) != 1
            || Ssl.SetTls13Suites(context, "TLS_AES_128_GCM_SHA256:TLS_CHACHA20_POLY1305_SHA256\0"u8) != 1
            || Ssl.SetTickets(context, 0) != 1
        )
            throw Fault();
        _ = Ssl.ClearOptions(context, Ssl.OptionAllowNoDhe);

        // Nothing is resumed: every connection shows that it has the key.
        _ = Ssl.Control(context, Ssl.ControlSessionCache, 0, 0);
        _ = Ssl.SetOptions(context, Ssl.OptionNoTicket | Ssl.OptionNoRenegotiation | Ssl.OptionCleansePlaintext);
        Ssl.OnClientKey(context, &ClientKey);
        Ssl.OnServerKey(context, &ServerKey);
        return context;
    }

    [UnmanagedCallersOnly]
    private static uint ClientKey(nint ssl, byte* hint, byte* identity, uint identityRoom, byte* key, uint keyRoom) =>
        _negotiating is { } session
        && Encoding.UTF8.TryGetBytes(session.Identity + '\0', new Span<byte>(identity, (int)identityRoom), out _)
            ? session.CopyKey(session.Identity, new Span<byte>(key, (int)keyRoom))
            : 0;

    [UnmanagedCallersOnly]
    private static uint ServerKey(nint ssl, byte* identity, byte* key, uint keyRoom) =>
        _negotiating?.CopyKey(Marshal.PtrToStringUTF8((nint)identity) ?? "", new Span<byte>(key, (int)keyRoom)) ?? 0;

    private uint CopyKey(string identity, Span<byte> room)
    {
        try
        {
            using var key = _keyOf(identity);
            if (key is null)
                return 0;
            key.CopyTo(room[..key.Length]);
            Identity = identity;
            return (uint)key.Length;
        }
        catch (Exception fault)
        {
            // An exception that crossed OpenSSL's frames would end the process.
            _callbackFault = ExceptionDispatchInfo.Capture(fault);
            return 0;
        }
    }

    private static IOException Fault()
    {
        var reason = Marshal.PtrToStringUTF8(Ssl.ReasonOf(Ssl.FirstError())) ?? "the connection is closed";
        OpenSsl.ClearErrors();
        return new IOException($"TLS-PSK failed: {reason}");
    }
}
