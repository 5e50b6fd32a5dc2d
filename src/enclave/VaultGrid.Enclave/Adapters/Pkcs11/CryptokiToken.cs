using System.Collections.Concurrent;
using VaultGrid.Crypto.Pkcs11;

namespace VaultGrid.Enclave;

/// <summary>
/// A token that this process is logged in to, with a pool of sessions. A session that is lost (the device was reset or reinserted) is
/// replaced once; handles of objects are then found anew, which <see cref="Generation"/> tells.
/// </summary>
internal sealed class CryptokiToken : IDisposable
{
    private const int MostIdle = 8;

    private readonly ConcurrentBag<CryptokiSession> _idle = [];
    private readonly Lock _login = new();
    private readonly CryptokiModule _module;
    private readonly nuint _slot;
    private readonly SecretBytes _pin;
    private readonly RefusedPin _refused;
    private CryptokiSession? _anchor;
    private int _generation;
    private bool _disposed;

    private CryptokiToken(CryptokiModule module, nuint slot, string label, SecretBytes pin, RefusedPin refused) =>
        (_module, _slot, Label, _pin, _refused) = (module, slot, label, pin, refused);

    public string Label { get; }

    /// <summary>Rises when sessions were lost: handles of objects that were kept are void then.</summary>
    public int Generation => Volatile.Read(ref _generation);

    /// <summary>Finds the token and logs in; <c>store.sealed</c> where that fails. The PIN belongs to the token from now on.</summary>
    /// <param name="module">The HSM's library.</param>
    /// <param name="label">The token's label.</param>
    /// <param name="pin">The user PIN.</param>
    /// <param name="refused">Remembers a PIN that the token refused.</param>
    public static Outcome<CryptokiToken> Open(CryptokiModule module, string label, SecretBytes pin, RefusedPin refused)
    {
        CryptokiToken? token = null;
        Refusal? refusal;
        try
        {
            if (module.SlotOf(label).Is(out var slot, out refusal))
            {
                token = new CryptokiToken(module, slot, label, pin, refused);
                token.Connect();
                return token;
            }
        }
        catch (IOException failed)
        {
            refusal = new Refusal(RefusalCode.StoreSealed, $"the token '{label}' can't be used: {failed.Message}");
        }

        pin.Dispose();
        token?.Dispose();
        return refusal!;
    }

    /// <summary>True where the token has a mechanism.</summary>
    public unsafe bool Has(nuint mechanism)
    {
        var info = stackalloc nuint[3];
        return _module.Functions.GetMechanismInfo(_slot, mechanism, info) == Cryptoki.Ok;
    }

    /// <summary>Does something in a session of its own.</summary>
    public T Use<T>(Func<CryptokiSession, T> work)
    {
        var generation = Generation;
        try
        {
            return Once(work);
        }
        catch (CryptokiException failed) when (Cryptoki.IsLost(failed.Returned))
        {
            Reconnect(generation);
            return Once(work);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (_login)
        {
            if (_disposed)
                return;
            _disposed = true;
            Drain();
            _anchor?.Dispose();
            _pin.Dispose();
        }
    }

    /// <summary>The label only.</summary>
    public override string ToString() => $"CryptokiToken({Label}, redacted)";

    private T Once<T>(Func<CryptokiSession, T> work)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        if (!_idle.TryTake(out var session))
            session = CryptokiSession.Open(_module, _slot);
        var kept = false;
        try
        {
            var result = work(session);
            kept = !_disposed && _idle.Count < MostIdle;
            return result;
        }
        finally
        {
            // After a failure an operation may still be open in it.
            if (kept)
                _idle.Add(session);
            else
                session.Dispose();
        }
    }

    private void Reconnect(int seen)
    {
        lock (_login)
        {
            if (Generation != seen || _disposed)
                return;
            Drain();
            Connect();
            Interlocked.Increment(ref _generation);
        }
    }

    // The log-in lasts as long as the process has a session, so one session is never lent.
    private void Connect()
    {
        _anchor?.Dispose();
        _anchor = null;
        if (Held() is { } why)
            throw new AdapterException(why);
        _anchor = CryptokiSession.Open(_module, _slot);
        try
        {
            if (_anchor.Login(_pin))
                _refused.Forget();
        }
        catch (CryptokiException failed) when (Cryptoki.IsWrongPin(failed.Returned))
        {
            Keep(failed);
            throw;
        }
    }

    private void Keep(CryptokiException refusal)
    {
        try
        {
            _refused.Keep(Label, _pin);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw new AdapterException(
                $"{refusal.Message}; this can't be noted for the next start, so stop the service before it locks the token: {failed.Message}"
            );
        }
    }

    // A token counts wrong PINs and locks itself, some for good. So what it refused once, and its last try, are left to a person.
    private string? Held()
    {
        if (_refused.Is(Label, _pin))
            return $"it refused this PIN before, and locks itself after a few wrong ones: mend the PIN file or, where the token has got this PIN since, delete {_refused.Path}";
        return _module.PinWarning(_slot);
    }

    private void Drain()
    {
        while (_idle.TryTake(out var session))
            session.Dispose();
    }
}
