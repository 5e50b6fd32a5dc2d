namespace VaultGrid.Grains.Tests.Drill;

/// <summary>A file system of its own under a directory, so that filling it harms nobody else. It needs root.</summary>
internal sealed class SmallDisk(string directory, int mebibytes) : IAsyncDisposable
{
    private const string Move = """
        set -e
        copy=$(mktemp -d) && cp -a "$1/." "$copy"
        mount -t tmpfs -o "size=$2m" tmpfs "$1"
        cp -a "$copy/." "$1" && rm -r "$copy"
        """;

    /// <summary>Moves what is in the directory onto a new disk. Its program must not run meanwhile.</summary>
    public static async Task<SmallDisk> MountAsync(string directory, int mebibytes)
    {
        await RunAsync(Move, directory, mebibytes);
        return new SmallDisk(directory, mebibytes);
    }

    /// <summary>Shrinks the disk to what is in use, and so many mebibytes more.</summary>
    public Task LeaveAsync(int free)
    {
        var drive = new DriveInfo(directory);
        return RunAsync("mount -o \"remount,size=$2k\" \"$1\"", directory, ((drive.TotalSize - drive.TotalFreeSpace) >> 10) + (free << 10));
    }

    public Task EnlargeAsync() => RunAsync("mount -o \"remount,size=$2m\" \"$1\"", directory, mebibytes);

    public async ValueTask DisposeAsync() => await Command.RunAsync("umount", ["--lazy", directory]);

    private static async Task RunAsync(string script, string directory, long size)
    {
        var result = await Command.RunAsync("bash", ["-c", script, "-", directory, $"{size}"]);
        if (result.ExitCode != 0)
            throw new IOException(result.Error);
    }
}
