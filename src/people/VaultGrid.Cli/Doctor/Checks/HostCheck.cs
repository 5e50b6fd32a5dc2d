using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>No machine runs so many nodes that it has a split key alone, or takes all copies of a key with it.</summary>
internal static class HostCheck
{
    private const string Move = "move nodes to machines of their own";

    public static IEnumerable<Finding> Examine(SiteSurvey site)
    {
        if (site.Hosts.Refusal is { } refusal)
            return [Finding.Unchecked("the grid", refusal)];
        var machines = new Machines(site.All);
        return
        [
            .. site.Clusters.SelectMany(cluster =>
                Finding.Of(cluster.Name, cluster.Members, nodes => [Members(cluster.Name, nodes, machines)])
            ),
            .. site.EachLineage((subject, lineage) => Lineage(subject, lineage.Hsms, machines)),
            .. site.Clusters.SelectMany(cluster => cluster.EachKey(key => key.Threshold is null ? [] : [Dealt(site, key, machines)])),
            .. site.EachSharedKey(key => [Shared(key, machines)]),
        ];
    }

    private static Finding Single(string subject) =>
        Finding.Warning(subject, "a single node, which is lost with its machine", "add nodes on other machines");

    // Members witness each other's stores, so two on one machine can be rolled back together, and a third is left without a witness.
    private static Finding Members(string subject, NodeId[] nodes, Machines machines) =>
        nodes.Length < 2
            ? Single(subject)
            : machines.Judge(subject, [.. nodes.Select(node => new[] { node })], 2, together =>
                Finding.Warning(subject, $"members share a machine: {together}", Move)
            );

    private static Finding Lineage(string subject, IReadOnlyList<NodeId> nodes, Machines machines) =>
        nodes.Count < 2
            ? Single(subject)
            : machines.Judge(subject, [.. nodes.Select(node => new[] { node })], nodes.Count, together =>
                Finding.Warning(subject, $"all nodes are on one machine: {together}", Move)
            );

    private static Finding Shared(SharedKeyStatus key, Machines machines)
    {
        var (subject, wayOut) = (SiteSurvey.NameOf(key), $"{Move}, then refresh the key");
        return machines.Judge(subject, [.. key.Holders.Select(holder => new[] { holder.Node })], key.Faulty + 1, together =>
            Finding.Failed(subject, $"more than f = {key.Faulty} holders are on one machine, whose root has the key: {together}", wayOut)
        );
    }

    // Every node of a cluster has that cluster's part. Of a cluster that no site shows, its first node stands for all.
    private static Finding Dealt(SiteSurvey site, KeyStatus key, Machines machines)
    {
        var (subject, needed) = (ClusterSurvey.NameOf(key), key.Threshold!.Needed);
        NodeId[] NodesOf(ClusterId id) =>
            site.All.SelectMany(each => each.Clusters).FirstOrDefault(cluster => cluster.Id == id)?.Members is { Refusal: null } members
                ? members.Value
                : [new NodeId(id, 1)];
        return machines.Judge(subject, [.. key.Threshold.Clusters.Select(NodesOf)], needed, together =>
            Finding.Failed(subject, $"nodes of {needed} clusters are on one machine, whose root has the key: {together}", Move)
        );
    }
}
