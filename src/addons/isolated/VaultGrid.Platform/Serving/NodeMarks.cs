namespace VaultGrid.Platform;

/// <summary>
/// The latest <see cref="NodeMark"/> of each node, a file for each. It is on disk before a nonce of that cycle is dealt out.
/// </summary>
internal sealed class NodeMarks(string folder)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<Hash256, NodeMark?> _latest = [];

    /// <summary>Keeps a mark that the node signed and that is beyond the one so far; the latest.</summary>
    public NodeMark? Witness(PublicIdentity node, NodeMark? shown)
    {
        var path = Path.Combine(folder, node.Id.ToString());
        lock (_gate)
        {
            if (!_latest.TryGetValue(node.Id, out var latest))
                latest = _latest[node.Id] = Load(path, node);
            if (shown is null || (latest is not null && !shown.IsBeyond(latest.LamportKey, latest.Cycle)) || !shown.IsSignedBy(node))
                return latest;
            OwnFiles.Write(path, shown.ToBytes());
            return _latest[node.Id] = shown;
        }
    }

    private static NodeMark? Load(string path, PublicIdentity node)
    {
        if (!File.Exists(path))
            return null;
        if (Wired.Parse<NodeMark>(File.ReadAllBytes(path)).Is(out var mark, out _) && mark.IsSignedBy(node))
            return mark;
        Console.Error.WriteLine($"vaultgrid-relay: warning: {path} is damaged, and is replaced by the node's next mark");
        return null;
    }
}
