using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// Says before anybody approves a new key that its name is taken, or that a node to make it doesn't exist. A courtesy: enclaves decide, so
/// a grid that can't tell stops nothing.
/// </summary>
internal static class FreeName
{
    public static async Task CheckAsync(Invocation run, KeyId name, IReadOnlyList<NodeId> makers, Hash256? own = null)
    {
        if (!run.HasAskedGrid)
            return;
        foreach (var cluster in makers.Select(node => node.Cluster).Distinct())
        {
            if (
                (await run.Grid.GetKeyAsync(cluster, name, run.Cancellation)).Is(out var key, out _)
                && key.Key != own
                && key.Holders.Any(makers.Contains)
            )
                throw Taken(name, $"in cluster {cluster}");
            if (!(await run.Grid.GetClusterAsync(cluster, run.Cancellation)).Is(out var status, out _))
                continue;
            CheckNodes(status, makers);
            if (status.DeletedKeys?.Contains(name) is true)
                throw Taken(name, $"by a deleted key of cluster {cluster}");
            if (key is null && status.Keys >= status.Assignment?.MaxKeys)
                run.Screen.Progress($"note: cluster {cluster} has all the keys that it may have: this request waits for a higher limit");
        }

        if (!(await run.Grid.SharedKeys.ListAsync(new SharedKeyQuery { Name = name }, run.Cancellation)).Is(out var shared, out _))
            return;
        if (shared.Items.FirstOrDefault(key => key.Key != own && key.Holders.Any(holder => makers.Contains(holder.Node))) is { } other)
            throw Taken(name, $"by a shared key ({other.State})");
    }

    private static void CheckNodes(ClusterStatus cluster, IReadOnlyList<NodeId> makers)
    {
        var nodes = cluster.Nodes.Select(node => node.Node).ToList();
        if (nodes.Count > 0 && makers.Where(node => node.Cluster == cluster.Cluster).Except(nodes).ToList() is [var unknown, ..])
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.NodeUnknown,
                    $"there is no node {unknown}: cluster {cluster.Cluster} has {string.Join(", ", nodes)}"
                )
            );
    }

    private static CommandEndedException Taken(KeyId name, string where) =>
        CommandEndedException.Refused(
            new Refusal(RefusalCode.KeyExists, $"the name '{name}' is taken {where}: choose another name, or other nodes")
        );
}
