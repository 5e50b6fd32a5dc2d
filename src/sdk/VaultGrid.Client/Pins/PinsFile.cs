using System.Buffers;
using System.Diagnostics;
using System.Security.Cryptography;

namespace VaultGrid.Client;

/// <summary>A pins file on disk. Writers take turns by <c>PATH.lock</c> and replace it whole, so readers need no lock.</summary>
internal sealed class PinsFile(string path)
{
    private static readonly TimeSpan LockTimeout = TimeSpan.FromSeconds(10);

    public string Path { get; } = System.IO.Path.GetFullPath(path);

    // Renaming would replace a link, and leave the file behind it as it was.
    private string Target => File.ResolveLinkTarget(Path, returnFinalTarget: true)?.FullName ?? Path;

    public static bool IsFailure(Exception fault) => fault is IOException or UnauthorizedAccessException;

    public byte[] Read() => File.ReadAllBytes(Path);

    /// <summary>True if this is its content. Every check asks, and a file with many keys is too large to allocate each time.</summary>
    public bool Holds(ReadOnlySpan<byte> content)
    {
        using var file = File.OpenHandle(Path);
        using var buffer = MemoryPool<byte>.Shared.Rent(content.Length + 1);
        var length = RandomAccess.Read(file, buffer.Memory.Span, 0);
        return buffer.Memory.Span[..length].SequenceEqual(content);
    }

    /// <summary>Waits for other writers. Dispose of the stream to let them in.</summary>
    public FileStream Lock()
    {
        // Renaming asks only the directory for permission.
        if (new FileInfo(Target).IsReadOnly)
            throw new UnauthorizedAccessException("it is read-only");
        var start = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                return DurableFile.Lock(Target + ".lock");
            }
            catch (IOException held) when (IsHeldByAnother(held) && Stopwatch.GetElapsedTime(start) < LockTimeout)
            {
                Thread.Sleep(5);
            }
        }
    }

    /// <summary>Replaces the content and keeps the file's mode, since others may read it.</summary>
    public void Replace(byte[] content)
    {
        var target = Target;
        var temporary = $"{target}.{RandomNumberGenerator.GetHexString(16, lowercase: true)}.new";
        try
        {
            DurableFile.Write(temporary, content);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(temporary, File.GetUnixFileMode(target));
            File.Move(temporary, target, overwrite: true);
        }
        finally
        {
            File.Delete(temporary);
        }

        DurableFile.SyncDirectory(System.IO.Path.GetDirectoryName(target)!);
    }

    // EWOULDBLOCK on Linux and on macOS, and Windows' sharing violation.
    private static bool IsHeldByAnother(IOException fault) => fault.HResult is 11 or 35 or unchecked((int)0x80070020);
}
