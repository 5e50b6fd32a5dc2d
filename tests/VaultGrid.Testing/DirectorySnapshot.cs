using System.Runtime.Versioning;

namespace VaultGrid.Testing;

/// <summary>All that a directory holds, with its modes, but sockets.</summary>
[SupportedOSPlatform("linux")]
public sealed class DirectorySnapshot(DirectoryInfo source)
{
    private readonly List<(string Path, UnixFileMode Mode, byte[]? Content)> _entries =
    [
        .. from entry in source.EnumerateFileSystemInfos("*", SearchOption.AllDirectories)
        where entry.Extension != ".sock"
        orderby entry.FullName.Length
        let content = entry is FileInfo ? File.ReadAllBytes(entry.FullName) : null
        select (Path.GetRelativePath(source.FullName, entry.FullName), entry.UnixFileMode, content),
    ];

    public void WriteTo(DirectoryInfo target)
    {
        foreach (var (relative, mode, content) in _entries)
        {
            var path = Path.Combine(target.FullName, relative);
            if (content is null)
                Directory.CreateDirectory(path);
            else
                File.WriteAllBytes(path, content);
            File.SetUnixFileMode(path, mode);
        }
    }
}
