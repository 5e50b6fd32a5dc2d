using System.Diagnostics;
using System.Runtime.InteropServices;

namespace VaultGrid.Boot;

/// <summary>The kernel's own file systems, and its drivers.</summary>
internal static class Machine
{
    // ENODEV: the driver's hardware isn't there.
    private const int NoSuchDevice = 19;

    private static readonly TimeSpan DeviceTime = TimeSpan.FromSeconds(30);

    /// <summary>Mounts the former and loads the latter; afterwards the kernel takes no more code.</summary>
    public static void Prepare()
    {
        Mount("proc", "/proc", MountOptions.OnlyData);
        Mount("sysfs", "/sys", MountOptions.OnlyData);
        Mount("devtmpfs", "/dev", MountOptions.NoSetUser | MountOptions.NoPrograms);

        // Their names begin with their place in the order of loading.
        foreach (var module in Directory.GetFiles("/modules").Order(StringComparer.Ordinal))
        {
            var image = File.ReadAllBytes(module);
            var result = Linux.LoadModule(image, (nuint)image.Length, "");
            if (Marshal.GetLastPInvokeError() != NoSuchDevice)
                Linux.Must($"load {module}", result);
        }

        File.WriteAllText("/proc/sys/kernel/modules_disabled", "1");
        Mount("configfs", "/sys/kernel/config", MountOptions.OnlyData);
    }

    /// <summary>Mounts a file system that has no device.</summary>
    public static void Mount(string kind, string path, MountOptions options)
    {
        Directory.CreateDirectory(path);
        Linux.Must($"mount {path}", Linux.Mount(kind, path, kind, options, null));
    }

    /// <summary>Looks for a device until it is there: drivers find theirs in the background.</summary>
    public static string WaitFor(Func<string?> find, string missing)
    {
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < DeviceTime; Thread.Sleep(100))
        {
            if (find() is { } found)
                return found;
        }

        throw new IOException(missing);
    }
}
