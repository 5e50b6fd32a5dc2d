using System.Runtime.InteropServices;

namespace VaultGrid.Crypto.Native;

/// <summary>The C library's memory and file calls (Linux numbers).</summary>
internal static partial class Libc
{
    public const int ProtNone = 0;
    public const int ProtRead = 1;
    public const int ProtWrite = 2;
    public const int MapPrivate = 0x02;
    public const int MapAnonymous = 0x20;
    public const int MadvDontDump = 16;
    public const int MadvWipeOnFork = 18;
    public const int RlimitMemlock = 8;
    public const int CloseOnExec = 0x80000;

    private const string Library = "libc";

    /// <summary>O_DIRECTORY (asm/fcntl.h): what it is on x86-64 is O_DIRECT on Arm, which no directory takes.</summary>
    internal static int OpenDirectoryOn(Architecture architecture) =>
        architecture is Architecture.Arm64 or Architecture.Arm ? 0x4000 : 0x10000;

    // void *mmap(void *addr, size_t length, int prot, int flags, int fd, off_t offset); MAP_FAILED = -1
    [LibraryImport(Library, EntryPoint = "mmap", SetLastError = true)]
    internal static partial nint Map(nint address, nuint length, int protection, int flags, int descriptor, nint offset);

    // int munmap(void *addr, size_t length); 0 = done
    [LibraryImport(Library, EntryPoint = "munmap", SetLastError = true)]
    internal static partial int Unmap(nint address, nuint length);

    // int mprotect(void *addr, size_t len, int prot); 0 = done
    [LibraryImport(Library, EntryPoint = "mprotect", SetLastError = true)]
    internal static partial int Protect(nint address, nuint length, int protection);

    // int mlock(const void *addr, size_t len); 0 = done
    [LibraryImport(Library, EntryPoint = "mlock", SetLastError = true)]
    internal static partial int Lock(nint address, nuint length);

    // int madvise(void *addr, size_t length, int advice); 0 = done
    [LibraryImport(Library, EntryPoint = "madvise", SetLastError = true)]
    internal static partial int Advise(nint address, nuint length, int advice);

    // int getrlimit(int resource, struct rlimit *rlim); 0 = done
    [LibraryImport(Library, EntryPoint = "getrlimit", SetLastError = true)]
    internal static partial int GetLimit(int resource, out ResourceLimit limit);

    // int open(const char *pathname, int flags); -1 = failed
    [LibraryImport(Library, EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    internal static partial int Open(string path, int flags);

    // int fsync(int fd); 0 = done
    [LibraryImport(Library, EntryPoint = "fsync", SetLastError = true)]
    internal static partial int Sync(int descriptor);

    // int fdatasync(int fd); 0 = done
    [LibraryImport(Library, EntryPoint = "fdatasync", SetLastError = true)]
    internal static partial int SyncData(SafeHandle file);

    // int close(int fd); 0 = done
    [LibraryImport(Library, EntryPoint = "close", SetLastError = true)]
    internal static partial int Close(int descriptor);

    /// <summary>struct rlimit { rlim_t rlim_cur; rlim_t rlim_max; }</summary>
    [StructLayout(LayoutKind.Sequential)]
    internal readonly struct ResourceLimit
    {
        public readonly ulong Soft;
        public readonly ulong Hard;
    }
}
