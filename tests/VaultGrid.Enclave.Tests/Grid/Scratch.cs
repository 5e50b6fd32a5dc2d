namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Folders for enclaves in this process: in memory where there is room, since waiting for a disk shows nothing here. Enclaves in processes
/// of their own have a real one.
/// </summary>
internal static class Scratch
{
    private const string Memory = "/dev/shm";

    private static readonly string Parent =
        Directory.Exists(Memory) && new DriveInfo(Memory).AvailableFreeSpace > 1L << 30 ? Memory : Path.GetTempPath();

    public static string NewFolder() =>
        Directory
            .CreateDirectory(
                Path.Combine(Parent, $"vg-{Path.GetRandomFileName()}"),
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            )
            .FullName;
}
