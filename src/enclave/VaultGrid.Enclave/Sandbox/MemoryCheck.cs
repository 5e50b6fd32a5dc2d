using System.Runtime.InteropServices;
using VaultGrid.Enclave.Native;

namespace VaultGrid.Enclave;

/// <summary>Tries from inside to get memory that is written and then run.</summary>
internal static partial class MemoryCheck
{
    private const int Readable = 0x1,
        Writable = 0x2,
        Executable = 0x4;
    private const int PrivateAndAnonymous = 0x22;
    private const nuint Size = 4096;

    /// <summary>True if none of the process's memory is both now, and new memory can't be made executable, at once or later.</summary>
    public static bool KeepsCodeAndDataApart() =>
        !File.ReadAllText("/proc/self/maps").Split('\n').Any(line => line.Split(' ') is [_, [_, 'w', 'x', _], ..])
        && !Gets(Writable | Executable, then: Readable)
        && !Gets(Writable, then: Readable | Executable);

    private static bool Gets(int protection, int then)
    {
        var memory = Map(0, Size, protection, PrivateAndAnonymous, -1, 0);
        if (memory == -1)
            return false;
        var isChanged = Protect(memory, Size, then) == 0;
        _ = Unmap(memory, Size);
        return isChanged;
    }

    [LibraryImport(Posix.Library, EntryPoint = "mmap")]
    private static partial nint Map(nint address, nuint size, int protection, int flags, int file, nint offset);

    [LibraryImport(Posix.Library, EntryPoint = "mprotect")]
    private static partial int Protect(nint address, nuint size, int protection);

    [LibraryImport(Posix.Library, EntryPoint = "munmap")]
    private static partial int Unmap(nint address, nuint size);
}
