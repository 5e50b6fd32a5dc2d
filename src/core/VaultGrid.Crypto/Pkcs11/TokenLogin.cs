using System.Diagnostics;

namespace VaultGrid.Crypto.Pkcs11;

/// <summary>
/// A read-only session with the token that a URI selects. A session that was lost is replaced once for each use. A PIN that the token
/// refused is never sent again: tokens lock themselves.
/// </summary>
[DebuggerDisplay("TokenLogin(redacted)")]
internal sealed class TokenLogin : IDisposable
{
    private const int LongestPinFile = 1024;

    private readonly Lock _gate = new();

    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    private readonly CryptokiModule _module;
    private readonly Pkcs11Uri _uri;

    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    private CryptokiSession? _session;
    private bool _pinRefused;
    private bool _disposed;

    internal TokenLogin(CryptokiModule module, Pkcs11Uri uri, SecretBytes pin) => (_module, _uri, Pin) = (module, uri, pin);

    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    internal SecretBytes Pin { get; }

    /// <summary>Finds the token and gets its PIN; the first use logs in.</summary>
    /// <exception cref="IOException">The token or the PIN can't be had.</exception>
    public static TokenLogin Open(CryptokiModule module, Pkcs11Uri uri, AskForPin? ask)
    {
        var token = Select(module, uri).Attributes;
        var pin = uri.PinFile is { } file ? ReadPin(file) : ask?.Invoke($"token '{token["token"]}' (serial {token["serial"]})");
        return new TokenLogin(
            module,
            uri,
            pin ?? throw new IOException("no PIN was given: add &pin-source=FILE to the URI, or type it on a terminal")
        );
    }

    /// <summary>Does something while logged in, one thread at a time.</summary>
    /// <exception cref="IOException">The token refuses, or is gone.</exception>
    public T Use<T>(Func<CryptokiSession, T> work)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_disposed, this);
            try
            {
                return Once(work);
            }
            catch (CryptokiException failed) when (Cryptoki.IsLost(failed.Returned))
            {
                return Once(work);
            }
        }
    }

    public override string ToString() => "TokenLogin(redacted)";

    public void Dispose()
    {
        lock (_gate)
        {
            _disposed = true;
            _session?.Dispose();
            Pin.Dispose();
        }
    }

    private T Once<T>(Func<CryptokiSession, T> work)
    {
        try
        {
            if (_session is null)
            {
                _session = Connect();
                _session.Login(Pin);
            }

            return work(_session);
        }
        catch (CryptokiException failed)
        {
            // After a failure an operation may still be open in the session.
            _pinRefused |= Cryptoki.IsWrongPin(failed.Returned);
            _session?.Dispose();
            _session = null;
            throw;
        }
    }

    private CryptokiSession Connect()
    {
        if (_pinRefused)
            throw new IOException("the token refused this PIN before");

        // Selected anew: a token that was plugged in again may be in another slot.
        var slot = Select(_module, _uri).Slot;
        return _module.PinWarning(slot) is { } warning
            ? throw new IOException($"the token can't be used: {warning}")
            : CryptokiSession.Open(_module, slot, writes: false);
    }

    // Exactly one, or a PIN would be tried on a token that it isn't meant for.
    private static (nuint Slot, Dictionary<string, string> Attributes) Select(CryptokiModule module, Pkcs11Uri uri)
    {
        var tokens = module.Tokens();
        var selected = tokens.FindAll(token => uri.Selects(token.Attributes));
        if (selected is [var only])
            return only;
        var present = string.Join(", ", tokens.Select(token => $"'{token.Attributes["token"]}' (serial {token.Attributes["serial"]})"));
        throw new IOException(
            tokens.Count == 0
                ? "the module sees no token"
                : $"{selected.Count} tokens match, expected one: select by token= or serial= among {present}"
        );
    }

    // The file's name stays out of messages: it may be the PIN, written in its place.
    private static SecretBytes ReadPin(string path)
    {
        using var room = new SecretBytes(LongestPinFile);
        int length;
        try
        {
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0);
            length = file.ReadAtLeast(room.Span, room.Length, throwOnEndOfStream: false);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw new IOException("the file that pin-source names can't be read");
        }

        return (length < room.Length ? SavedText.Secret(room.Span[..length]) : null)
            ?? throw new IOException("the file that pin-source names holds no PIN");
    }
}
