using Google.Protobuf.Reflection;
using VaultGrid.Client.Operations;
using VaultGrid.Rpc.V1;
using DomainOperations = VaultGrid.Client.Operations.DomainOperations;

namespace VaultGrid.Relay;

/// <summary>An operation of the table as a method of bridge.proto, which has its name. Marks the method's endpoint.</summary>
internal sealed class GrpcMethod
{
    private const string Service = "vaultgrid.v1.Bridge";

    private readonly string _name;

    private GrpcMethod(IOperation operation, string? name = null)
    {
        Operation = operation;
        _name = name ?? char.ToUpperInvariant(operation.Id[0]) + operation.Id[1..];
        Path = $"/{Service}/{_name}";
    }

    // Listed here and not read from the descriptor: building that would slow the start of every relay, also of one that only serves REST.
    public static IReadOnlyList<GrpcMethod> All { get; } =
    [
        new(GridOperations.GetGrid),
        new(ClusterOperations.GetCluster),
        new(AuthorityOperations.GetAuthorities),
        new(ClusterKeyOperations.ListKeys),
        new(ClusterKeyOperations.GetKey),
        new(ClusterKeyOperations.GetAccount),
        new(SharedKeyOperations.ListSharedKeys),
        new(SharedKeyOperations.GetSharedKey),
        new(DomainOperations.ListDomains),
        new(DomainOperations.GetDomain),
        new(RequestOperations.ListRequests),
        new(RequestOperations.GetRequest),
        new(RequestOperations.SubmitRequest),
        new(RequestOperations.ApproveRequest),
        new(RequestOperations.RejectRequest),
        new(RequestOperations.WithdrawRequest),
        new(RequestOperations.AddComparison),
        new(RequestOperations.ExecuteRequest),
        new(RequestOperations.ExecuteApproved),
        new(SharedKeyOperations.SignMessage),
        new(DomainOperations.CallDomain),
        new(BatchOperations.PreviewBatch),
        new(BatchOperations.SendBatch),
        new(BatchOperations.GetBatch),
        new(BatchOperations.CancelBatch),
        new(ClusterKeyOperations.AuditSign),
        new(ClusterOperations.StartKeyAudit),
        new(ClusterOperations.GetKeyAudit),
        new(AuditOperations.GetAuditLog),
        new(AuditOperations.ListAudit),
        new(AuditOperations.ProveAudit),
        new(AuditOperations.GetAuditHead),
        new(DepositOperations.IssueDepositAddresses),
        new(DepositOperations.ListDepositAddresses),
        new(DepositOperations.ListDeposits),
        new(ReconciliationOperations.ReconcileAccount),
        new(ReconciliationOperations.ListReconciliations),
    ];

    /// <summary>The one method that is a server stream, and so is not among <see cref="All"/>.</summary>
    public static GrpcMethod FollowEvents { get; } = new(EventOperations.ListEvents, nameof(FollowEvents));

    public IOperation Operation { get; }

    public string Path { get; }

    public MethodDescriptor Descriptor => field ??= BridgeReflection.Descriptor.Services[0].FindMethodByName(_name);

    /// <summary>
    /// True where the request message is the operation's body. Otherwise its scalar fields are the route's parameters, and the body is its
    /// one field that is a message.
    /// </summary>
    public bool TakesOnlyBody => Operation.Route.BodyType is not null && !Operation.Route.PathNames.Any();
}
