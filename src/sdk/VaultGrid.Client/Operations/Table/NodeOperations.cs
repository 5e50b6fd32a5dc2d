using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/clusters/{cluster}/nodes/{node}</c>, <c>/v1/hosts</c> and <c>/v1/checks</c></summary>
internal static class NodeOperations
{
    public static readonly OperationGroup Group = new("nodes");

    public static readonly Operation<NodeId, NodeStatus> GetNode = new(Group)
    {
        Summary = "One node, asked now.",
        Route = Get("/clusters/{cluster}/nodes/{node}", Ids.Node),
        Needs = node => new SeeNodes(node.Cluster).AndRule(),
        Call = (grid, node, cancel) => grid.GetNodeAsync(node, cancel),
    };

    public static readonly Operation<Done, GridHosts> GetHosts = new(Group)
    {
        Summary = "The machines of relay, silos and nodes, asked now: clocks, disks, versions; the grid's word.",
        Route = Get("/hosts"),
        Needs = _ => On(Right.See, RightsScope.Grid),
        Call = (grid, _, cancel) => grid.GetHostsAsync(cancel),
    };

    public static readonly Operation<Done, GridChecks> GetChecks = new(Group)
    {
        Summary = "The grid's checks of itself, run now: blocks, payments, deposits, sweeps, webhooks, silos, jobs, disks; its own word.",
        Route = Get("/checks"),
        Needs = _ => new SeeAnything("any cluster").AndRule(),
        Call = (grid, _, cancel) => grid.GetChecksAsync(cancel),
    };

    public static readonly Operation<(NodeId Node, NodeProvisioning Body), CertificateRequest> ProvisionNode = new(Group)
    {
        Summary = "Gives a fresh node its identity and pins; it answers a certificate request for its new device key.",
        Route = Post("/clusters/{cluster}/nodes/{node}/provision", Ids.Node.And(Body<NodeProvisioning>())),
        Needs = call => On(Right.Operate, call.Node.Cluster),
        Call = (grid, call, cancel) => grid.ProvisionNodeAsync(call.Node, call.Body, cancel),
        FoundsGrid = true,
    };

    public static readonly Operation<(NodeId Node, NodeCertification Body), NodeStatus> CertifyNode = new(Group)
    {
        Summary = "Installs or renews a node's certificate.",
        Route = IdempotentPost("/clusters/{cluster}/nodes/{node}/certificate", Ids.Node.And(Body<NodeCertification>())),
        Needs = call => On(Right.Operate, call.Node.Cluster).AndRule(),
        Call = (grid, call, cancel) => grid.CertifyNodeAsync(call.Node, call.Body, cancel),
    };

    public static readonly Operation<(NodeId Node, KeyId Key), DeviceStatement> GetWrapKey = new(Group)
    {
        Summary = "The node's wrap key for a key that will be dealt under this name; the same until the import.",
        Route = IdempotentPost("/clusters/{cluster}/nodes/{node}/wrap-keys/{key}", Ids.Node.And(Ids.Key)),
        Needs = call => On(Right.File, call.Node.Cluster, call.Key),
        Call = (grid, call, cancel) => grid.GetWrapKeyAsync(call.Node, call.Key, cancel),
    };

    public static readonly Operation<(NodeId Node, BackupTest Body), DeviceStatement> VerifyBackup = new(Group)
    {
        Summary = "Has the node open a backup with pieces that were opened for it, and keep nothing: its signed proof.",
        Route = IdempotentPost("/clusters/{cluster}/nodes/{node}/backup-test", Ids.Node.And(Body<BackupTest>())),
        Needs = call => On(Right.Operate, call.Node.Cluster),
        Call = (grid, call, cancel) => grid.VerifyBackupAsync(call.Node, call.Body, cancel),
        IsOpenToAdmins = true,
    };
}
