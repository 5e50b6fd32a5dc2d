using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/clusters/{cluster}</c></summary>
internal static class ClusterOperations
{
    public static readonly OperationGroup Group = new("clusters");

    public static readonly Operation<ClusterId, ClusterStatus> GetCluster = new(Group)
    {
        Summary = "One cluster: its nodes, its membership and its keys in short.",
        Route = Get("/clusters/{cluster}", Ids.Cluster),
        Needs = cluster => new SeeNodes(cluster).AndRule(),
        Call = (grid, cluster, cancel) => grid.GetClusterAsync(cluster, cancel),
    };

    public static readonly Operation<ClusterId, SyncReport> SynchroniseCluster = new(Group)
    {
        Summary = "Brings every node of a cluster to the same records, lists and keys.",
        Route = IdempotentPost("/clusters/{cluster}/sync", Ids.Cluster),
        Needs = cluster => On(Right.Operate, cluster),
        Call = (grid, cluster, cancel) => grid.SynchroniseAsync(cluster, cancel),
    };

    public static readonly Operation<(ClusterId Cluster, ClusterAssignment Body), ClusterAssignment> AssignCluster = new(Group)
    {
        Summary = "Assigns a cluster to a customer, with a limit of keys; or takes it back.",
        Route = IdempotentPost("/clusters/{cluster}/assignment", Ids.Cluster.And(Body<ClusterAssignment>())),
        Needs = _ => On(Right.Operate, RightsScope.Grid),
        Call = (grid, call, cancel) => grid.AssignClusterAsync(call.Cluster, call.Body, cancel),
    };

    public static readonly Operation<(ClusterId Cluster, KeyAuditOrder Body), KeyAuditStatus> StartKeyAudit = new(Group)
    {
        Summary = "Begins an audit of a cluster's keys, or joins the one under way; it goes on by itself.",
        Route = IdempotentPost("/clusters/{cluster}/key-audit", Ids.Cluster.And(Body<KeyAuditOrder>())),
        Needs = call => On(Right.Audit, call.Cluster),
        Call = (grid, call, cancel) => grid.StartKeyAuditAsync(call.Cluster, call.Body, cancel),
    };

    public static readonly Operation<ClusterId, KeyAuditStatus> GetKeyAudit = new(Group)
    {
        Summary = "The audit of a cluster's keys that is under way, else the last one.",
        Route = Get("/clusters/{cluster}/key-audit", Ids.Cluster),
        Needs = cluster => On(Right.Audit, cluster),
        Call = (grid, cluster, cancel) => grid.GetKeyAuditAsync(cluster, cancel),
    };
}
