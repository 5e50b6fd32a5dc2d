using System.Runtime.InteropServices;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]

namespace VaultGrid.Pkcs11;

/// <summary>The C library of Linux on x86-64 and Arm64. The linker binds these calls, so none is looked up at run time.</summary>
internal static unsafe partial class Libc
{
    public const int Unix = 1; // AF_UNIX
    public const int StreamClosedOnExec = 1 | 0x80000; // SOCK_STREAM | SOCK_CLOEXEC
    public const int SocketLevel = 1; // SOL_SOCKET
    public const int PeerCredentials = 17; // SO_PEERCRED
    public const int ReceiveTimeout = 20; // SO_RCVTIMEO
    public const int SendTimeout = 21; // SO_SNDTIMEO
    public const int NoSignal = 0x4000; // MSG_NOSIGNAL
    public const int MonotonicClock = 1; // CLOCK_MONOTONIC
    public const int ProgramPath = 31; // AT_EXECFN
    public const int StandardError = 2;

    private const string Library = "libc";
    private const int Interrupted = 4; // EINTR
    private const int TimedOut = 11; // EAGAIN

    /// <summary>True if a signal ended the call that just failed.</summary>
    /// <remarks>It reads errno itself. SetLastError keeps it in a thread-static field, for which each thread allocates an object.</remarks>
    public static bool WasInterrupted => Marshal.GetLastSystemError() == Interrupted;

    /// <summary>True if the socket's timeout ended the call that just failed.</summary>
    public static bool HasTimedOut => Marshal.GetLastSystemError() == TimedOut;

    [LibraryImport(Library, EntryPoint = "socket")]
    public static partial int Socket(int domain, int type, int protocol);

    [LibraryImport(Library, EntryPoint = "setsockopt")]
    public static partial int SetSocketOption(int socket, int level, int name, in Time value, int length);

    [LibraryImport(Library, EntryPoint = "getsockopt")]
    public static partial int GetSocketOption(int socket, int level, int name, out Credentials value, ref int length);

    [LibraryImport(Library, EntryPoint = "geteuid")]
    public static partial uint GetUser();

    [LibraryImport(Library, EntryPoint = "connect")]
    public static partial int Connect(int socket, in UnixAddress address, int length);

    [LibraryImport(Library, EntryPoint = "send")]
    public static partial nint Send(int socket, ReadOnlySpan<byte> bytes, nint length, int flags);

    [LibraryImport(Library, EntryPoint = "recv")]
    public static partial nint Receive(int socket, Span<byte> bytes, nint length, int flags);

    [LibraryImport(Library, EntryPoint = "write")]
    public static partial nint Write(int file, ReadOnlySpan<byte> bytes, nint length);

    [LibraryImport(Library, EntryPoint = "close")]
    public static partial void Close(int file);

    [LibraryImport(Library, EntryPoint = "getrandom")]
    public static partial nint GetRandom(byte* bytes, ulong length, uint flags);

    [LibraryImport(Library, EntryPoint = "clock_gettime")]
    public static partial void GetTime(int clock, out Time time);

    /// <summary>Null in a set-user-ID program, whose caller must not choose the agent.</summary>
    [LibraryImport(Library, EntryPoint = "secure_getenv")]
    public static partial byte* GetVariable(ReadOnlySpan<byte> terminatedName);

    [LibraryImport(Library, EntryPoint = "getauxval")]
    public static partial byte* GetAuxiliaryValue(ulong type);

    [LibraryImport(Library, EntryPoint = "malloc")]
    public static partial void* Allocate(nint length);

    [LibraryImport(Library, EntryPoint = "explicit_bzero")]
    public static partial void Wipe(void* memory, nint length);

    [LibraryImport(Library, EntryPoint = "free")]
    public static partial void Free(void* memory);

    // These two can't fail on a mutex of the default kind.
    [LibraryImport(Library, EntryPoint = "pthread_mutex_lock")]
    public static partial void Lock(ref Mutex mutex);

    [LibraryImport(Library, EntryPoint = "pthread_mutex_unlock")]
    public static partial void Unlock(ref Mutex mutex);

    [LibraryImport(Library, EntryPoint = "pthread_atfork")]
    public static partial int AtFork(
        delegate* unmanaged<void> before,
        delegate* unmanaged<void> inParent,
        delegate* unmanaged<void> inChild
    );

    /// <summary>pthread_mutex_t; all zeros is an unlocked one.</summary>
    [StructLayout(LayoutKind.Sequential)]
    public struct Mutex
    {
        public fixed long Opaque[8];
    }

    /// <summary>struct timespec and struct timeval, which differ only in the unit of the fraction.</summary>
    [StructLayout(LayoutKind.Sequential)]
    public struct Time
    {
        public long Seconds;
        public long Fraction;
    }

    /// <summary>struct ucred</summary>
    [StructLayout(LayoutKind.Sequential)]
    public struct Credentials
    {
        public int Process;
        public uint User;
        public uint Group;
    }

    /// <summary>struct sockaddr_un</summary>
    [StructLayout(LayoutKind.Sequential)]
    public struct UnixAddress
    {
        public const int PathLength = 108;

        public ushort Family;
        public fixed byte Path[PathLength];
    }
}
