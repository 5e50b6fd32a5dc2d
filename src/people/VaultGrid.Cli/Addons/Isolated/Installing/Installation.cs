using System.Runtime.Versioning;
using System.Security.Cryptography;

namespace VaultGrid.Cli.UserDevices;

/// <summary>
/// The device's program under a prefix: each version in <c>lib/vaultgrid-device/HASH/</c>, and links in <c>bin/</c>. No file is ever
/// overwritten, because a single-file program reads its libraries from its own path for as long as it runs.
/// </summary>
[SupportedOSPlatform("linux")]
internal sealed class Installation(string prefix)
{
    public const string Name = "vaultgrid-device",
        ShortName = "vaultgrid";

    private const int HashLength = 16;
    private const string Partial = ".partial";

    // 0755
    private const UnixFileMode Runnable = (UnixFileMode)0b111_101_101;

    public string Bin { get; } = Path.Combine(Path.GetFullPath(prefix), "bin");

    public string Link => Path.Combine(Bin, Name);

    public string ShortLink => Path.Combine(Bin, ShortName);

    /// <summary>The hash of the installed version; null if there is none.</summary>
    public string? Current => new FileInfo(Link).LinkTarget?.Split('/') is [.., "lib", Name, var hash, Name] ? hash : null;

    public bool HasShortLink => new FileInfo(ShortLink).LinkTarget == Name;

    private string Store { get; } = Path.Combine(Path.GetFullPath(prefix), "lib", Name);

    /// <summary>Installs a program, and keeps the version before it. False if it was installed already.</summary>
    /// <param name="program">The file to copy.</param>
    /// <param name="starts">Says whether the copy runs where it now lies. If not, nothing changes.</param>
    public bool Install(string program, Func<string, bool> starts)
    {
        if (Current is null && Exists(Link))
            throw CommandEndedException.Usage($"{Link} was not put there by 'install'", "move it away, or choose another --prefix");
        Directory.CreateDirectory(Bin);
        Directory.CreateDirectory(Store);

        using var turn = DurableFile.Lock(Path.Combine(Store, "lock"));
        var (before, hash) = (Current, HashOf(program));
        var copy = Path.Combine(Store, hash, Name);
        var isIntact = File.Exists(copy) && HashOf(copy) == hash;
        if (isIntact && new FileInfo(Link).LinkTarget == copy)
            return false;
        if (!isIntact)
            Copy(program, copy);
        if (!starts(copy))
        {
            Prune([before]);
            throw CommandEndedException.Usage($"{copy} doesn't start", "is that file system mounted noexec? Choose another --prefix");
        }

        File.Delete(Link + Partial);
        File.CreateSymbolicLink(Link + Partial, copy);
        File.Move(Link + Partial, Link, overwrite: true);
        DurableFile.SyncDirectory(Bin);
        Prune([hash, before]);
        return true;
    }

    /// <summary>Adds the name that the manual uses, unless something has it.</summary>
    public void AddShortLink()
    {
        if (!Exists(ShortLink))
            File.CreateSymbolicLink(ShortLink, Name);
    }

    /// <summary>Removes what <see cref="Install"/> made, and nothing else.</summary>
    public void Uninstall()
    {
        if (HasShortLink)
            File.Delete(ShortLink);
        File.Delete(Link);
        if (!Directory.Exists(Store))
            return;
        File.Delete(Path.Combine(Store, "lock"));
        Prune([]);
        DeleteIfEmpty(Store);
    }

    private static bool Exists(string path) => Path.Exists(path) || new FileInfo(path).LinkTarget is not null;

    private static string HashOf(string path)
    {
        using var file = File.OpenRead(path);
        return Convert.ToHexStringLower(SHA256.HashData(file))[..HashLength];
    }

    private static void Copy(string program, string copy)
    {
        var directory = Directory.CreateDirectory(Path.GetDirectoryName(copy)!).FullName;
        File.Delete(copy + Partial);
        using (var source = File.OpenRead(program))
        using (var target = new FileStream(copy + Partial, FileMode.CreateNew))
        {
            source.CopyTo(target);
            target.Flush(flushToDisk: true);
        }

        File.SetUnixFileMode(copy + Partial, Runnable);
        File.Move(copy + Partial, copy, overwrite: true);
        DurableFile.SyncDirectory(directory);
        DurableFile.SyncDirectory(Path.GetDirectoryName(directory)!);
    }

    private static void DeleteIfEmpty(string directory)
    {
        if (Directory.GetFileSystemEntries(directory).Length == 0)
            Directory.Delete(directory);
    }

    // File by file: whatever else somebody has put there may be their keys.
    private void Prune(string?[] keep)
    {
        foreach (var version in Directory.GetDirectories(Store))
        {
            var hash = Path.GetFileName(version);
            if (hash.Length != HashLength || Array.IndexOf(keep, hash) >= 0)
                continue;
            File.Delete(Path.Combine(version, Name));
            File.Delete(Path.Combine(version, Name + Partial));
            DeleteIfEmpty(version);
        }
    }
}
