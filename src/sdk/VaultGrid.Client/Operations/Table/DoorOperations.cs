using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/clusters/{cluster}/door</c>: for relays alone, because these calls appear only in the other grid's history.</summary>
internal static class DoorOperations
{
    public static readonly OperationGroup Group = new("doors");

    public static readonly Operation<(ClusterId Cluster, Hash256 Key), KeyStatus> FindKeyByHash = new(Group)
    {
        Summary = "A key by its hash. For relays of other grids.",
        Route = Get("/clusters/{cluster}/door/keys/{key}", Ids.Cluster.And(Ids.KeyHash)),
        Needs = call => new AsRelay(Right.See, call.Cluster),
        Call = (grid, call, cancel) => grid.Doors.FindKeyAsync(call.Cluster, call.Key, cancel),
        Audience = Audience.Relays,
    };

    public static readonly Operation<(ClusterId Cluster, Hash256 Key), ServingNodes> GetHolders = new(Group)
    {
        Summary = "The nodes that may serve with a key, by the last check. For relays of other grids.",
        Route = Get("/clusters/{cluster}/door/keys/{key}/holders", Ids.Cluster.And(Ids.KeyHash)),
        Needs = call => new AsRelay(Right.See, call.Cluster),
        Call = (grid, call, cancel) => grid.Doors.GetHoldersAsync(call.Cluster, call.Key, fresh: false, cancel),
        Audience = Audience.Relays,
    };

    public static readonly Operation<(ClusterId Cluster, Hash256 Key), ServingNodes> GetHoldersNow = new(Group)
    {
        Summary = "The nodes that may serve with a key, each asked now. For relays of other grids.",
        Route = Get("/clusters/{cluster}/door/keys/{key}/holders-now", Ids.Cluster.And(Ids.KeyHash)),
        Needs = call => new AsRelay(Right.See, call.Cluster),
        Call = (grid, call, cancel) => grid.Doors.GetHoldersAsync(call.Cluster, call.Key, fresh: true, cancel),
        Audience = Audience.Relays,
    };

    // Not repeated: the coordinator tries again by itself, in another session.
    public static readonly Operation<(NodeId Node, SessionCall Body), SessionCallAnswer> CallInSession = new(Group)
    {
        Summary = "Carries a call of a session to a node's enclave. For relays of other grids.",
        Route = Post("/clusters/{cluster}/door/nodes/{node}/calls", Ids.Node.And(Body<SessionCall>())),
        Needs = call => new AsRelay(Right.Execute, call.Node.Cluster),
        Call = (grid, call, cancel) => grid.Doors.CallAsync(call.Node, call.Body, cancel),
        Audience = Audience.Relays,
    };

    public static readonly Operation<(ClusterId Cluster, PartOrder Body), PartDone> PerformPart = new(Group)
    {
        Summary = "Has a cluster carry out its part of an approved request. For relays of other grids.",
        Route = IdempotentPost("/clusters/{cluster}/door/perform", Ids.Cluster.And(Body<PartOrder>())),
        Needs = call => new AsRelay(Right.Execute, call.Cluster),
        Call = (grid, call, cancel) => grid.Doors.PerformAsync(call.Cluster, call.Body, cancel),
        Audience = Audience.Relays,
    };
}
