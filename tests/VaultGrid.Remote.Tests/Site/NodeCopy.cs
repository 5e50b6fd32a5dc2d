using VaultGrid.Node;

namespace VaultGrid.Remote.Tests;

/// <summary>A copy of a node's directory, and the ways in which operators put one back.</summary>
internal sealed class NodeCopy(NodeSettings node, string? guard = null)
{
    private readonly Dictionary<string, byte[]> _files = Directory
        .GetFiles(node.Directory.Root, "*", SearchOption.AllDirectories)
        .Where(path => !path.EndsWith("lock", StringComparison.Ordinal))
        .ToDictionary(path => Path.GetRelativePath(node.Directory.Root, path), File.ReadAllBytes);

    private readonly byte[]? _guard = guard is null ? null : File.ReadAllBytes(guard);

    /// <summary>As <c>cp -a backup/. node</c> does: newer files stay.</summary>
    public void PutOver(Func<string, bool>? which = null)
    {
        foreach (var (name, content) in _files.Where(file => which?.Invoke(file.Key) ?? true))
        {
            var path = Path.Combine(node.Directory.Root, name);
            DurableFile.CreateDirectory(Path.GetDirectoryName(path)!);
            DurableFile.Write(path, content);
        }
    }

    public void PutInPlace(Func<string, bool>? which = null)
    {
        Directory.Delete(node.Directory.Root, recursive: true);
        PutOver(which);
    }

    /// <summary>As a snapshot of the whole machine: nothing on its disks tells that time has gone back.</summary>
    public void RollBack()
    {
        PutInPlace();
        if (guard is not null)
            File.WriteAllBytes(guard, _guard!);

        // A test can't set a change time, so the store takes the stamp of the files as they are now.
        using var vault = NodeVault.Open(node).Value;
        vault.Commit();
    }
}
