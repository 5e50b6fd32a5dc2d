using VaultGrid.Cli.Backups;

namespace VaultGrid.Cli.Guides.Places;

/// <summary>The keys that a rebuild brings back.</summary>
/// <param name="OfClusters">The backups of copied and dealt keys.</param>
/// <param name="Shared">The best backup of each shared key.</param>
internal sealed record FolderKeys(IReadOnlyList<FolderBackup> OfClusters, IReadOnlyList<SharedBackup> Shared)
{
    public static readonly FolderKeys None = new([], []);

    /// <summary>Each key's hash, with the policy under which it was backed up.</summary>
    public IReadOnlyList<(Hash256 Key, KeyPolicy Policy)> All =>
        [
            .. OfClusters.Select(backup => (backup.Content.Key, backup.Policy)),
            .. Shared.Select(backup => (backup.Version.Key, backup.Policy!)),
        ];

    /// <summary>Those of all files.</summary>
    public IEnumerable<Hash256> Hashes =>
        OfClusters.Select(backup => backup.Content.Hash()).Concat(Shared.SelectMany(backup => backup.Boxes).Select(box => box.Hash));

    public static FolderKeys In(SharedFolder folder, IReadOnlyList<NodeId> nodes)
    {
        var shared = SharedBackup.In(folder[""]);
        foreach (var backup in shared.Where(backup => backup.Enough().Evidence is null))
            throw CommandEndedException.Usage(
                $"{backup.Shares[0].Path} has no creation record",
                "take a newer backup; or move these files out of the folder, and give them to 'vaultgrid key restore' or 'vaultgrid key recover'"
            );
        return new(FolderBackup.In(folder, nodes), shared);
    }

    /// <summary>The nodes that held a key when it was backed up; where some of those are gone for good, the grid's.</summary>
    public static HolderSet HoldersOf(SharedBackup backup, IReadOnlyList<NodeId> nodes) =>
        backup.Holders.Nodes.All(nodes.Contains) ? backup.Holders
        : HolderSet
            .Of(nodes.OrderBy(node => (node.Cluster.Number, node.Index)).Take(HolderSet.Limit), backup.Holders.Faulty)
            .Is(out var all, out var refusal)
            ? all
        : throw CommandEndedException.Usage(
            $"the grid's nodes can't hold '{backup.Policy!.KeyId}': {refusal.Detail}",
            "add nodes to grid.json"
        );
}
