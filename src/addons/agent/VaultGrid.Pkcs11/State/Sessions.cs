namespace VaultGrid.Pkcs11;

/// <summary>
/// The open sessions. All members need the <see cref="Gate"/>, and a session's address holds only as long as that is held.
/// </summary>
internal static unsafe class Sessions
{
    private static NativeList<Session> _open;
    private static ulong _lastHandle;

    /// <summary>The return value for a handle that <see cref="Find"/> doesn't know.</summary>
    public static ReturnValue Missing => Library.IsInitialized ? ReturnValue.SessionHandleInvalid : ReturnValue.CryptokiNotInitialized;

    public static Session* Find(ulong handle)
    {
        for (var index = 0; index < _open.Count; index++)
        {
            if (_open.Items[index].Handle == handle)
                return _open.AddressOf(index);
        }

        return null;
    }

    /// <summary>Handles are never used again, so that a call that was under way can't reach a later session.</summary>
    public static bool TryOpen(Slot slot, bool isReadWrite, out ulong handle)
    {
        handle = ++_lastHandle;
        var session = new Session
        {
            Handle = handle,
            Slot = slot,
            IsReadWrite = isReadWrite,
        };
        foreach (ref var other in _open.Items)
            session.IsLoggedIn |= other.Slot == slot && other.IsLoggedIn;
        return _open.TryAdd(session);
    }

    /// <summary>All sessions with a token are logged in or out together.</summary>
    public static void SetLoggedIn(Slot slot, bool isLoggedIn)
    {
        foreach (ref var session in _open.Items)
        {
            if (session.Slot == slot)
                session.IsLoggedIn = isLoggedIn;
        }
    }

    public static void Close(Session* session)
    {
        session->Close();
        _open.RemoveAt((int)(session - _open.AddressOf(0)));
    }

    public static void CloseAll(Slot? slot = null)
    {
        for (var index = _open.Count - 1; index >= 0; index--)
        {
            if (slot is null || _open.Items[index].Slot == slot)
                Close(_open.AddressOf(index));
        }
    }
}
