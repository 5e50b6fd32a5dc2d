using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Enclave.Native;

/// <summary>The C library's process calls (Linux numbers).</summary>
internal static partial class Posix
{
    public const int SetDumpable = 4;
    public const int DropFromBoundingSet = 24;
    public const int SetNoNewPrivileges = 38;
    public const int ResourceCore = 4;
    public const int ResourceLockedMemory = 8;
    public const int CloseOnExec = 0x80000;

    public const string Library = "libc";

    // int prctl(int option, unsigned long arg2, unsigned long arg3, unsigned long arg4, unsigned long arg5); 0 = done
    [LibraryImport(Library, EntryPoint = "prctl", SetLastError = true)]
    internal static partial int ProcessControl(int option, nuint value, nuint unused3, nuint unused4, nuint unused5);

    // int setrlimit(int resource, const struct rlimit *rlim); 0 = done
    [LibraryImport(Library, EntryPoint = "setrlimit", SetLastError = true)]
    internal static partial int SetLimit(int resource, in ResourceLimit limit);

    // int getrlimit(int resource, struct rlimit *rlim); 0 = done
    [LibraryImport(Library, EntryPoint = "getrlimit", SetLastError = true)]
    internal static partial int GetLimit(int resource, out ResourceLimit limit);

    // mode_t umask(mode_t mask); the mask before
    [LibraryImport(Library, EntryPoint = "umask")]
    internal static partial uint SetFileMask(uint mask);

    // uid_t geteuid(void)
    [LibraryImport(Library, EntryPoint = "geteuid")]
    internal static partial uint EffectiveUser();

    // int execve(const char *pathname, char *const argv[], char *const envp[]); comes back only when it failed
    [LibraryImport(Library, EntryPoint = "execve", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    internal static partial int Execute(string path, nint[] arguments, nint[] environment);

    // void _exit(int status); runs no library's clean-up, which another thread may be in the middle of using
    [LibraryImport(Library, EntryPoint = "_exit")]
    internal static partial void Exit(int status);

    // long syscall(long number, ...); -1 = failed. Whole numbers are passed alike whether a C function is variadic or not, on x86-64 and on
    // 64-bit Arm Linux.
    [LibraryImport(Library, EntryPoint = "syscall", SetLastError = true)]
    internal static partial nint SystemCall(nint number, nint first, nint second, nint third, nint fourth);

    // int setenv(const char *name, const char *value, int overwrite); 0 = done
    [LibraryImport(Library, EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    internal static partial int SetVariable(string name, string value, int overwrite);

    // int statx(int dirfd, const char *pathname, int flags, unsigned int mask, struct statx *statxbuf); 0 = done
    [LibraryImport(Library, EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial int Statx(int directory, string path, int flags, uint mask, Span<byte> status);

    // int open(const char *pathname, int flags); -1 = failed
    [LibraryImport(Library, EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    internal static partial int Open(string path, int flags);

    // ssize_t fgetxattr(int fd, const char *name, void *value, size_t size); the value's length, -1 = failed
    [LibraryImport(Library, EntryPoint = "fgetxattr", StringMarshalling = StringMarshalling.Utf8)]
    internal static partial nint GetAttribute(SafeFileHandle file, string name, Span<byte> value, nuint size);

    // int ioctl(int fd, unsigned long request, ...); 0 = done
    [LibraryImport(Library, EntryPoint = "ioctl", SetLastError = true)]
    internal static partial int Control(int descriptor, nuint request, nint argument);

    // int close(int fd); 0 = done
    [LibraryImport(Library, EntryPoint = "close", SetLastError = true)]
    internal static partial int Close(int descriptor);

    /// <summary>struct rlimit { rlim_t rlim_cur; rlim_t rlim_max; }</summary>
    [StructLayout(LayoutKind.Sequential)]
    internal readonly struct ResourceLimit(ulong soft, ulong hard)
    {
        public readonly ulong Soft = soft;
        public readonly ulong Hard = hard;
    }
}
