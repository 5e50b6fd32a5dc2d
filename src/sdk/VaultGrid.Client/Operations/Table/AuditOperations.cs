using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/clusters/{cluster}/audit</c>, and the statements that a node signs with a verifier's nonce.</summary>
internal static class AuditOperations
{
    public static readonly OperationGroup Group = new("audit");

    public static readonly Operation<ClusterId, AuditLogStatus> GetAuditLog = new(Group)
    {
        Summary = "The merged audit log of a cluster: its size, its Merkle root, the enclaves' own logs in it.",
        Route = Get("/clusters/{cluster}/audit", Ids.Cluster),
        Needs = cluster => On(Right.Audit, cluster),
        Call = (grid, cluster, cancel) => grid.GetAuditLogAsync(cluster, cancel),
    };

    public static readonly Operation<(ClusterId Cluster, PageQuery Page), Page<AuditEntryStatus>> ListAudit = new(Group)
    {
        Summary = "Entries of the merged audit log by page, the oldest first.",
        Route = Get("/clusters/{cluster}/audit/entries", Ids.Cluster.And(Queries.Page)),
        Needs = call => On(Right.Audit, call.Cluster),
        Call = (grid, call, cancel) => grid.ListAuditAsync(call.Cluster, call.Page, cancel),
    };

    public static readonly Operation<(ClusterId Cluster, AuditProofQuery Query), AuditProof> ProveAudit = new(Group)
    {
        Summary = "A proof that an entry is in the log, or that a smaller log is its beginning (RFC 6962).",
        Route = Get("/clusters/{cluster}/audit/proof", Ids.Cluster.And(Queries.AuditProof)),
        Needs = call => On(Right.Audit, call.Cluster),
        Call = (grid, call, cancel) => grid.ProveAuditAsync(call.Cluster, call.Query, cancel),
    };

    public static readonly Operation<(NodeId Node, ReadOnlyMemory<byte> Nonce), DeviceStatement> GetAuditHead = new(Group)
    {
        Summary = "The end of a node's own audit log, signed by its enclave with the caller's nonce.",
        Route = Get("/clusters/{cluster}/nodes/{node}/audit-head", Ids.Node.And(Queries.Nonce)),
        Needs = call => On(Right.Audit, call.Node.Cluster),
        Call = (grid, call, cancel) => grid.GetAuditHeadAsync(call.Node, call.Nonce, cancel),
    };

    public static readonly Operation<(NodeId Node, ReadOnlyMemory<byte> Nonce), DeviceStatement> AttestNode = new(Group)
    {
        Tag = "nodes",
        Summary = "What a node's enclave is, signed by it with the caller's nonce.",
        Route = Get("/clusters/{cluster}/nodes/{node}/attestation", Ids.Node.And(Queries.Nonce)),
        Needs = call => On(Right.See, call.Node.Cluster),
        Call = (grid, call, cancel) => grid.AttestNodeAsync(call.Node, call.Nonce, cancel),
        IsOpenToAdmins = true,
    };
}
