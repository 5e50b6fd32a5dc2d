using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

internal static unsafe class SessionFunctions
{
    // CKF_ flags of a session
    private const ulong ReadWrite = 0x2;
    private const ulong Serial = 0x4;

    // CKU_ user types
    private const ulong User = 1;
    private const ulong ContextSpecific = 2;

    [UnmanagedCallersOnly]
    public static ReturnValue OpenSession(Slot slot, ulong flags, void* application, void* notify, ulong* handle)
    {
        var state = Tokens.Check(slot);
        if (state != ReturnValue.Ok)
            return state;
        if (handle is null)
            return ReturnValue.ArgumentsBad;
        if ((flags & Serial) == 0)
            return ReturnValue.SessionParallelNotSupported;

        using var gate = Gate.Enter();
        return Sessions.TryOpen(slot, (flags & ReadWrite) != 0, out *handle) ? ReturnValue.Ok : ReturnValue.HostMemory;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue CloseSession(ulong handle)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;

        Sessions.Close(session);
        return ReturnValue.Ok;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue CloseAllSessions(Slot slot)
    {
        var state = Tokens.Check(slot);
        using var gate = Gate.Enter();
        Sessions.CloseAll(slot);
        return state;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue GetSessionInfo(ulong handle, SessionInfo* info)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;
        if (info is null)
            return ReturnValue.ArgumentsBad;

        ulong state = (session->IsReadWrite, session->IsLoggedIn) switch
        {
            (false, false) => 0, // CKS_RO_PUBLIC_SESSION
            (false, true) => 1, // CKS_RO_USER_FUNCTIONS
            (true, false) => 2, // CKS_RW_PUBLIC_SESSION
            (true, true) => 3, // CKS_RW_USER_FUNCTIONS
        };
        *info = new SessionInfo(session->Slot, state, Serial | (session->IsReadWrite ? ReadWrite : 0), DeviceError: 0);
        return ReturnValue.Ok;
    }

    /// <summary>For clients that always log in. The PIN isn't read, and the state changes nothing that a session may do.</summary>
    [UnmanagedCallersOnly]
    public static ReturnValue Login(ulong handle, ulong userType, byte* pin, ulong pinLength)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;
        if (userType != User)
            return userType == ContextSpecific ? ReturnValue.OperationNotInitialized : ReturnValue.UserTypeInvalid;
        if (session->IsLoggedIn)
            return ReturnValue.UserAlreadyLoggedIn;

        Sessions.SetLoggedIn(session->Slot, true);
        return ReturnValue.Ok;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue Logout(ulong handle)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;
        if (!session->IsLoggedIn)
            return ReturnValue.UserNotLoggedIn;

        Sessions.SetLoggedIn(session->Slot, false);
        return ReturnValue.Ok;
    }
}
