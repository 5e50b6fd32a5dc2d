using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Win32.SafeHandles;
using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto;

/// <summary>
/// Writes files that only their owner can read (0600, in directories of 0700) and that survive a power failure: temporary file, fsync,
/// rename, fsync of the directory. A crash leaves the old content or the new. A failed write leaves no temporary file.
/// </summary>
/// <remarks>No buffer keeps a copy of the content, so it may be a secret. Directories are synced on Linux alone.</remarks>
public static class DurableFile
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <inheritdoc cref="Write(string, ReadOnlySpan{byte})"/>
    public static void Write(string path, string content) => Write(path, Encoding.UTF8.GetBytes(content));

    /// <summary>
    /// Creates or replaces a file in any directory. The temporary file has a random name, so no other file is touched, and of concurrent
    /// writers the last one wins.
    /// </summary>
    /// <exception cref="IOException">The file may or may not have been replaced.</exception>
    public static void Write(string path, ReadOnlySpan<byte> content) =>
        WriteThrough($"{path}.{RandomNumberGenerator.GetHexString(16, lowercase: true)}.partial", path, content, beforeRename: null);

    /// <summary>Gives a complete, synced file its final name.</summary>
    /// <exception cref="IOException">A file of that name exists.</exception>
    public static void Publish(string temporary, string path)
    {
        File.Move(temporary, path, overwrite: false);
        SyncParentOf(path);
    }

    /// <summary>Deletes a file so that a power failure doesn't bring it back.</summary>
    public static void Delete(string path)
    {
        File.Delete(path);
        SyncParentOf(path);
    }

    /// <summary>Creates a directory that only its owner can enter, unless it exists.</summary>
    public static void CreateDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(path);
        else
            Directory.CreateDirectory(path, ReadWrite | UnixFileMode.UserExecute);
    }

    /// <summary>Takes a lock file, which is created if need be. Dispose of the stream to release it.</summary>
    /// <exception cref="IOException">Somebody else holds it.</exception>
    public static FileStream Lock(string path) => OpenExclusive(path, FileMode.OpenOrCreate);

    /// <summary>Makes the names in a directory durable.</summary>
    /// <exception cref="IOException">It is no directory, or the disk failed.</exception>
    public static void SyncDirectory(string path)
    {
        if (!OperatingSystem.IsLinux())
            return;

        // .NET opens no directories.
        var descriptor = Libc.Open(path, Libc.OpenDirectoryOn(RuntimeInformation.ProcessArchitecture) | Libc.CloseOnExec);
        if (descriptor < 0)
            throw Failed("open", path);
        WorkMeter.Add(Metered.DiskSyncs);
        var failure = Libc.Sync(descriptor) == 0 ? null : Failed("fsync", path);
        _ = Libc.Close(descriptor);
        if (failure is not null)
            throw failure;
    }

    /// <summary>
    /// Creates or replaces a file that has one writer, in a directory of the program's own. The temporary file is always
    /// <c>PATH.new</c>, so what a crash left of an older store, with secrets that have been deleted since, goes with the next write.
    /// </summary>
    /// <exception cref="IOException">The file may or may not have been replaced.</exception>
    internal static void Replace(string path, ReadOnlySpan<byte> content, Action? beforeRename = null)
    {
        // A leftover may have another mode, or be a link.
        var temporary = path + ".new";
        File.Delete(temporary);
        WriteThrough(temporary, path, content, beforeRename);
    }

    /// <summary>Makes a journal's content durable, and of its metadata only what is needed to read it (fdatasync).</summary>
    /// <exception cref="IOException">The content may or may not be on disk.</exception>
    internal static void SyncData(SafeFileHandle file)
    {
        WorkMeter.Add(Metered.DiskSyncs);
        if (Libc.SyncData(file) != 0)
            throw Failed("fdatasync", "a journal");
    }

    /// <summary>Makes a file's content and all its metadata durable (fsync).</summary>
    /// <exception cref="IOException">The content may or may not be on disk.</exception>
    internal static void Sync(SafeFileHandle file)
    {
        WorkMeter.Add(Metered.DiskSyncs);
        RandomAccess.FlushToDisk(file);
    }

    private static void WriteThrough(string temporary, string path, ReadOnlySpan<byte> content, Action? beforeRename)
    {
        var file = OpenExclusive(temporary, FileMode.CreateNew);
        try
        {
            using (file)
            {
                file.Write(content);
                Sync(file.SafeFileHandle);
            }

            beforeRename?.Invoke();
            File.Move(temporary, path, overwrite: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            File.Delete(temporary);
            throw;
        }

        SyncParentOf(path);
    }

    private static FileStream OpenExclusive(string path, FileMode mode)
    {
        var options = new FileStreamOptions
        {
            Mode = mode,
            Access = FileAccess.ReadWrite,
            Share = FileShare.None,
            BufferSize = 0,
        };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = ReadWrite;
        return new FileStream(path, options);
    }

    private static void SyncParentOf(string path) => SyncDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);

    private static IOException Failed(string call, string path)
    {
        var error = new Win32Exception(Marshal.GetLastPInvokeError());
        return new IOException($"{call} of {path} failed: {error.Message}", error);
    }
}
