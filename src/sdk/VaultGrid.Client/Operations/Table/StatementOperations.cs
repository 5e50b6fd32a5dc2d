using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary>The evidence by which clients verify the grid's other answers (docs/build/backend.md).</summary>
internal static class StatementOperations
{
    public static readonly OperationGroup Group = new("statements");

    public static readonly Operation<ClusterId, ClusterRecords> GetClusterRecords = new(Group)
    {
        Summary = "The approved changes of a cluster's administrators and members, from the first on.",
        Route = Get("/clusters/{cluster}/records", Ids.Cluster),
        Needs = cluster => new SeeNodes(cluster),
        Call = (grid, cluster, cancel) => grid.GetClusterRecordsAsync(cluster, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(NodeId Node, StateQuery Query), DeviceStatement> GetNodeState = new(Group)
    {
        Summary = "A node's state, of one key and path too, signed by its enclave with the caller's nonce.",
        Route = Get("/clusters/{cluster}/nodes/{node}/state", Ids.Node.And(Queries.State)),
        Needs = call => new SeeNodes(call.Node.Cluster).AndRule(),
        Call = (grid, call, cancel) => grid.GetNodeStateAsync(call.Node, call.Query, cancel),
        IsOpenToAdmins = true,
    };
}
