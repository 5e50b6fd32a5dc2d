using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/clusters/{cluster}/freezes</c> and <c>/v1/freezable-keys</c></summary>
internal static class FreezeOperations
{
    public static readonly OperationGroup Group = new("freezes");

    // A freeze counts by its signature, whoever brings it.
    public static readonly Operation<(ClusterId Cluster, Hash256 Key, FreezeSubmission Body), KeyFreezes> FreezeKey = new(Group)
    {
        Summary = "Freezes a key, or one client's permits for it, on the signature of one of its administrators.",
        Route = IdempotentPost("/clusters/{cluster}/freezes/{key}", Ids.Cluster.And(Ids.KeyHash, Body<FreezeSubmission>())),
        Needs = _ => new SeeAnything("this key").AndRule(),
        Call = (grid, call, cancel) => grid.FreezeKeyAsync(call.Cluster, call.Key, call.Body, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(ClusterId Cluster, Hash256 Key), KeyFreezes> GetFreezes = new(Group)
    {
        Summary = "A key's freezes in force, and which holders store them.",
        Route = Get("/clusters/{cluster}/freezes/{key}", Ids.Cluster.And(Ids.KeyHash)),
        Needs = call => new OnKey(Right.See, call.Cluster, call.Key),
        Call = (grid, call, cancel) => grid.GetFreezesAsync(call.Cluster, call.Key, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<string, Page<FreezableKeyStatus>> FindFreezableKeys = new(Group)
    {
        Summary = "The keys of a name, or the key of a hash, with what it takes to freeze them. No holder is waited for.",
        Route = Get("/freezable-keys/{key}", Ids.Own("key")),
        Needs = _ => new SeeAnything("any cluster").AndRule(),
        Call = (grid, key, cancel) => grid.FindFreezableKeysAsync(key, cancel),
        IsOpenToAdmins = true,
    };
}
