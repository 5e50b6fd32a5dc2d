using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>
/// What a replacement needs approved beside the change of members, as the operator found it in the grid. It lies in the folder, so
/// administrators verify each entry, and the operator asks the grid again before calling anything done.
/// </summary>
internal sealed record ReplacementPlan(
    IReadOnlyList<HeldStore> Held,
    IReadOnlyList<LostShare> Shares,
    IReadOnlyList<PlannedRestore> Restores,
    IReadOnlyList<PlannedRefresh> Refreshes
)
{
    private const string FileName = "plan.txt";

    /// <summary>The folder's. A line that can't be read is left out, so that what it stood for is asked for again.</summary>
    public static ReplacementPlan In(SharedFolder folder)
    {
        var lines = (folder.Word(FileName) ?? "").Split('\n').Select(line => line.Trim().Split(' ')).ToList();
        return new(
            [.. lines.Select(HeldStore.Read).OfType<HeldStore>().DistinctBy(held => held.Node)],
            [.. lines.Select(LostShare.Read).OfType<LostShare>().DistinctBy(share => (share.Key, share.Node))],
            [.. lines.Select(PlannedRestore.Read).OfType<PlannedRestore>().DistinctBy(restore => restore.Key)],
            [.. lines.Select(PlannedRefresh.Read).OfType<PlannedRefresh>().DistinctBy(refresh => refresh.Key)]
        );
    }

    public bool Covers(ReplacementPlan needed) => !needed.Held.Except(Held).Any() && !needed.Shares.Except(Shares).Any();

    public void Write(SharedFolder folder) =>
        DurableFile.Write(
            folder[FileName],
            string.Concat(
                Held.Select(held => held.Line)
                    .Concat(Shares.Select(share => share.Line))
                    .Concat(Restores.Select(restore => restore.Line))
                    .Concat(Refreshes.Select(refresh => refresh.Line))
                    .Select(line => $"{line}\n")
            )
        );
}

/// <summary>A survivor that has restarted and has too few witnesses left to go on by itself.</summary>
/// <param name="Node">The node.</param>
/// <param name="Store">The hash of its store's versioned part.</param>
internal sealed record HeldStore(NodeId Node, Hash256 Store)
{
    public string Line => $"restore-node {Node} {Store}";

    public static HeldStore? Read(string[] words) =>
        words is ["restore-node", var node, var store] && NodeId.TryParse(node, out var id) && Hash256.TryParse(store, out var hash)
            ? new(id, hash)
            : null;
}

/// <summary>A share that other holders can repair for the device that took its holder's place.</summary>
/// <param name="Name">The key's name.</param>
/// <param name="Key">Its hash.</param>
/// <param name="Node">The holder.</param>
/// <param name="Device">Its new device key.</param>
/// <param name="Replaces">The one that was lost.</param>
internal sealed record LostShare(KeyId Name, Hash256 Key, NodeId Node, Hash256 Device, Hash256 Replaces)
{
    public string Line => $"repair-share {Name} {Key} {Node} {Device} {Replaces}";

    public static LostShare? Read(string[] words) =>
        words is ["repair-share", _, _, _, _, _]
        && KeyId.TryParse(words[1], out var name)
        && Hash256.TryParse(words[2], out var key)
        && NodeId.TryParse(words[3], out var node)
        && Hash256.TryParse(words[4], out var device)
        && Hash256.TryParse(words[5], out var replaces)
            ? new(name, key, node, device, replaces)
            : null;
}

/// <summary>A refresh that needs a request of its own.</summary>
/// <param name="Name">The key's name.</param>
/// <param name="Key">Its hash.</param>
/// <param name="Replaces">The hash of the version in force.</param>
internal sealed record PlannedRefresh(KeyId Name, Hash256 Key, Hash256 Replaces)
{
    public string Line => $"refresh-key {Name} {Key} {Replaces}";

    public static PlannedRefresh? Read(string[] words) =>
        words is ["refresh-key", _, _, _]
        && KeyId.TryParse(words[1], out var name)
        && Hash256.TryParse(words[2], out var key)
        && Hash256.TryParse(words[3], out var replaces)
            ? new(name, key, replaces)
            : null;
}
