using System.Runtime.InteropServices;

namespace VaultGrid.Boot;

/// <summary>The calls of the C library that .NET has no name for. All return -1 if they fail.</summary>
internal static partial class Linux
{
    private const string Library = "libc";

    /// <summary>Throws with the kernel's reason if a call has failed.</summary>
    public static void Must(string what, long result)
    {
        if (result == -1)
            throw new IOException($"the image can't {what}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport(Library, EntryPoint = "mount", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Mount(string source, string target, string kind, MountOptions options, string? more);

    [LibraryImport(Library, EntryPoint = "umount", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Unmount(string target);

    [LibraryImport(Library, EntryPoint = "init_module", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int LoadModule(ReadOnlySpan<byte> image, nuint length, string parameters);

    [LibraryImport(Library, EntryPoint = "ioctl", SetLastError = true)]
    public static partial int Control(SafeHandle file, nuint request, Span<byte> argument);

    [LibraryImport(Library, EntryPoint = "lchown", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int ChangeOwner(string path, uint user, uint group);

    [LibraryImport(Library, EntryPoint = "setrlimit", SetLastError = true)]
    public static partial int SetLimit(int resource, ReadOnlySpan<ulong> softAndHard);

    [LibraryImport(Library, EntryPoint = "setgid", SetLastError = true)]
    public static partial int SetGroup(uint group);

    [LibraryImport(Library, EntryPoint = "setuid", SetLastError = true)]
    public static partial int SetUser(uint user);

    [LibraryImport(Library, EntryPoint = "execve", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Execute(string path, string?[] arguments, string?[] environment);

    [LibraryImport(Library, EntryPoint = "sync")]
    public static partial void Synchronise();
}
