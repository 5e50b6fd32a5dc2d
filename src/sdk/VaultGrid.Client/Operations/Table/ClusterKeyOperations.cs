using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/clusters/{cluster}/keys</c></summary>
internal static class ClusterKeyOperations
{
    public static readonly OperationGroup Group = new("keys");

    public static readonly Operation<(ClusterId Cluster, PageQuery Page), Page<KeyStatus>> ListKeys = new(Group)
    {
        Summary = "The keys of a cluster by page, in order of name.",
        Route = Get("/clusters/{cluster}/keys", Ids.Cluster.And(Queries.Page)),
        Needs = call => new SeeInto(call.Cluster).AndRule(),
        Call = (grid, call, cancel) => grid.ListKeysAsync(call.Cluster, call.Page, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(ClusterId Cluster, KeyId Key), KeyStatus> GetKey = new(Group)
    {
        Summary = "One key.",
        Route = Get("/clusters/{cluster}/keys/{key}", Ids.Cluster.And(Ids.Key)),
        Needs = call => On(Right.See, call.Cluster, call.Key),
        Call = (grid, call, cancel) => grid.GetKeyAsync(call.Cluster, call.Key, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(ClusterId Cluster, KeyId Key, DerivationPath Path), AccountStatus> GetAccount = new(Group)
    {
        Summary = "The extended public key at a path, with the addresses of its public key.",
        Route = Get("/clusters/{cluster}/keys/{key}/accounts", Ids.Cluster.And(Ids.Key, Queries.Path)),
        Needs = call => On(Right.See, call.Cluster, call.Key),
        Call = (grid, call, cancel) => grid.GetAccountAsync(call.Cluster, call.Key, call.Path, cancel),
    };

    public static readonly Operation<(ClusterId Cluster, KeyId Key, AuditMessage Body), SignatureStatus> AuditSign = new(Group)
    {
        Summary = "Asks one node (or any) for an audit signature over at most 8 bytes.",
        Route = IdempotentPost("/clusters/{cluster}/keys/{key}/audit", Ids.Cluster.And(Ids.Key, Body<AuditMessage>())),
        Needs = call => On(Right.Audit, call.Cluster, call.Key),
        Call = (grid, call, cancel) => grid.AuditSignAsync(call.Cluster, call.Key, call.Body.Node, call.Body.Message, cancel),
    };

    public static readonly Operation<(ClusterId Cluster, KeyId Key, ApprovedSubmission Body), DeviceStatement> BackupKey = new(Group)
    {
        Summary = "Has a node carry out an approved backup-key request: the key, encrypted for a quorum of its administrators.",
        Route = IdempotentPost("/clusters/{cluster}/keys/{key}/backup", Ids.Cluster.And(Ids.Key, Body<ApprovedSubmission>())),
        Needs = call => On(Right.Execute, call.Cluster, call.Key).And(new OnRequest(Right.Execute, call.Body.Request)),
        Call = (grid, call, cancel) => grid.BackupKeyAsync(call.Cluster, call.Key, call.Body, cancel),
    };

    public static readonly Operation<(ClusterId Cluster, KeyId Key), BackupHistory> GetBackups = new(Group)
    {
        Summary = "When the key was last backed up, and a backup of it last tested; the grid's word.",
        Route = Get("/clusters/{cluster}/keys/{key}/backups", Ids.Cluster.And(Ids.Key)),
        Needs = call => On(Right.See, call.Cluster, call.Key),
        Call = (grid, call, cancel) => grid.GetBackupsAsync(call.Cluster, call.Key, cancel),
    };
}
