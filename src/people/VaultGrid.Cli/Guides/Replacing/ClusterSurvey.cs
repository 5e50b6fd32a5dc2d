using VaultGrid.Cli.Clusters;
using VaultGrid.Client;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>A cluster as the grid shows it now, with the new enclaves in the places of the lost ones.</summary>
/// <param name="members">The record that names the new enclaves, whether or not it is in force yet.</param>
/// <param name="nodes">What the nodes say.</param>
/// <param name="replaced">The nodes that are replaced.</param>
internal sealed class ClusterSurvey(MembershipRecord members, IReadOnlyList<NodeStatus> nodes, IReadOnlyList<NodeId> replaced)
{
    public ClusterId Cluster => members.Cluster;

    public IReadOnlyList<NodeId> Replaced => replaced;

    /// <summary>Members that are down, or lost too.</summary>
    public IReadOnlyList<NodeId> Absent { get; } =
    [.. members.Members().Except(replaced).Except(nodes.Where(node => node.Phase is "member" or "held").Select(node => node.Node))];

    /// <summary>The survivors whose start the new enclaves can't complete.</summary>
    public IReadOnlyList<HeldStore> Held =>
        members.Nodes.Length - Absent.Count - 1 >= Math.Max(members.ReadWitnesses, members.WriteWitnesses)
            ? []
            :
            [
                .. from node in nodes
                where node is { Phase: "held", VersionedPart: not null } && DeviceOf(node.Node) is not null && !replaced.Contains(node.Node)
                select new HeldStore(node.Node, node.VersionedPart!.Value),
            ];

    /// <summary>Null for a node of another cluster.</summary>
    public Hash256? DeviceOf(NodeId node) => members.DeviceOf(node);

    /// <summary>False where other administrators govern one of the clusters, or the grid doesn't show it.</summary>
    public async Task<bool> IsAtOneSiteWithAsync(Invocation run, IEnumerable<ClusterId> clusters)
    {
        var own = nodes.Select(node => node.Admins).OfType<Hash256>().ToList();
        foreach (var other in clusters.Except([Cluster]))
        {
            var shown = await run.Grid.GetClusterAsync(other, run.Cancellation);
            if (!shown.Is(out var status, out _) || !status.Nodes.Any(node => node.Admins is { } admins && own.Contains(admins)))
                return false;
        }

        return true;
    }

    public string PhaseOf(NodeId node) => nodes.FirstOrDefault(status => status.Node == node)?.Phase ?? "detached";

    /// <summary>True for a node that has a key, and says nothing of its share only because it is held.</summary>
    public bool IsHeldWith(NodeId node, Hash256 key) =>
        nodes.Any(status => status.Node == node && status.Phase == "held" && status.Keys.Any(held => held.Key == key));
}
