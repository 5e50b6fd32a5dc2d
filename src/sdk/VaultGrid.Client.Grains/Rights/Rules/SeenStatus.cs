using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>Removes from a status what the caller doesn't see.</summary>
internal static class SeenStatus
{
    /// <summary>The grid without the clusters and sites that the caller doesn't see, and with the state of its rights.</summary>
    public static GridStatus Seen(this Access access, GridStatus grid) =>
        grid with
        {
            Clusters = [.. grid.Clusters.Where(line => access.SeesNodes(line.Cluster))],
            Rights = RightsMapping.State(access.InForce),
            Sites = access.SeesAll ? grid.Sites : null,
        };

    /// <summary>A node without the keys that the caller doesn't see.</summary>
    public static NodeStatus Seen(this Access access, NodeStatus node)
    {
        if (access.Rights.Has(Right.See, new OfCluster(node.Node.Cluster)))
            return node;
        List<NodeKey> seen = [.. node.Keys.Where(key => access.Rights.Has(Right.See, new OfKey(node.Node.Cluster, key.KeyId)))];
        return node with { Keys = seen, Alarms = [.. node.Alarms.Where(alarm => seen.Exists(key => key.Key == alarm.Key))] };
    }

    /// <summary>The same of a cluster.</summary>
    public static ClusterStatus Seen(this Access access, ClusterStatus cluster)
    {
        if (access.Rights.Has(Right.See, new OfCluster(cluster.Cluster)))
            return cluster;
        List<NodeStatus> nodes = [.. cluster.Nodes.Select(node => access.Seen(node))];
        return cluster with
        {
            Nodes = nodes,
            Keys = nodes.SelectMany(node => node.Keys).DistinctBy(key => key.Key).Count(),
            Assignment = cluster.Assignment is { } assigned ? new ClusterAssignment(assigned.Customer) : null,
            DeletedKeys = null,
        };
    }
}
