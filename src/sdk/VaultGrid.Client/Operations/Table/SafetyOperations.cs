using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/key-safety</c></summary>
internal static class SafetyOperations
{
    public static readonly OperationGroup Group = new("key-safety");

    public static readonly Operation<KeySafetyQuery, Page<KeySafetyStatus>> ListKeySafety = new(Group)
    {
        Summary = "For each key, how many more holders it can lose, and whether it has a tested backup for its policy in force.",
        Route = Get("/key-safety", Queries.KeySafety),
        Needs = _ => new SeeAnything("any cluster").AndRule(),
        Call = (grid, query, cancel) => grid.ListKeySafetyAsync(query, cancel),
    };
}
