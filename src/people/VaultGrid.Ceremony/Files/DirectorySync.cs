using System.Runtime.InteropServices;

namespace VaultGrid.Ceremony.Files;

/// <summary>fsync of a directory, which makes a rename last; .NET opens no directories.</summary>
internal static class DirectorySync
{
    // O_RDONLY | O_CLOEXEC. Without O_DIRECTORY, whose number on x86-64 is O_DIRECT on Arm: there no directory could be opened.
    private const int ReadOnly = 0x80000;

    /// <exception cref="IOException">The system refused.</exception>
    public static void Flush(string directory)
    {
        var descriptor = Open(directory, ReadOnly);
        if (descriptor < 0)
            throw new IOException($"can't open {directory} to sync it (errno {Marshal.GetLastPInvokeError()})");
        var result = Sync(descriptor);
        var error = Marshal.GetLastPInvokeError();
        _ = Close(descriptor);
        if (result != 0)
            throw new IOException($"can't sync {directory} (errno {error})");
    }

    // int open(const char *path, int flags)
    [DllImport("libc", EntryPoint = "open", SetLastError = true, BestFitMapping = false, ThrowOnUnmappableChar = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    // int fsync(int fd)
    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Sync(int descriptor);

    // int close(int fd)
    [DllImport("libc", EntryPoint = "close", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Close(int descriptor);
}
