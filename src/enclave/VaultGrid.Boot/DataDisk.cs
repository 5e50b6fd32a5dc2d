namespace VaultGrid.Boot;

/// <summary>
/// The disk with the node's settings, link key and sealed store. The host can write all of it, and nothing on it is measured.
/// </summary>
internal static class DataDisk
{
    public const string Root = "/data";
    public const string LinkKey = Root + "/link.key";

    private const string Settings = Root + "/node.conf";
    private const int SettingsLimit = 4096;

    /// <summary>Mounts the first disk that has settings, and reads them.</summary>
    public static NodeSettings Mount()
    {
        Directory.CreateDirectory(Root);
        _ = Machine.WaitFor(
            () => Directory.GetDirectories("/sys/block").Order(StringComparer.Ordinal).FirstOrDefault(TryMount),
            "no disk has an ext4 file system with node.conf in it (docs/security/tees.md)"
        );
        if (new FileInfo(Settings).Length > SettingsLimit)
            throw new FormatException($"node.conf is longer than {SettingsLimit} bytes");
        return NodeSettings.Of(File.ReadAllText(Settings));
    }

    /// <summary>Makes a file on the disk the enclave's alone; its path.</summary>
    public static string Grant(string file)
    {
        if (!File.Exists(file))
            throw new IOException($"the disk has no {Path.GetFileName(file)} (docs/security/tees.md)");
        File.SetUnixFileMode(file, UnixFileMode.UserRead);
        return EnclaveUser.Own(file);
    }

    // By a symbolic link the host could have the enclave read or write any file of the machine, its own memory among them.
    private static bool TryMount(string disk)
    {
        const MountOptions Options = MountOptions.OnlyData | MountOptions.NoSymbolicLinks;
        if (Linux.Mount($"/dev/{Path.GetFileName(disk)}", Root, "ext4", Options, "errors=remount-ro") != 0)
            return false;
        if (File.Exists(Settings))
            return true;
        Linux.Must($"unmount {disk}", Linux.Unmount(Root));
        return false;
    }
}
