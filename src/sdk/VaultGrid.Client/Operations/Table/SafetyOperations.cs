using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/key-safety</c> and <c>/v1/key-limits</c></summary>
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

    public static readonly Operation<KeyLimitsQuery, Page<KeyLimitsStatus>> ListKeyLimits = new(Group)
    {
        Summary = "For each key with totals, what is spent of each, what can be paid now, and when more is free.",
        Route = Get("/key-limits", Queries.KeyLimits),
        IsOpenToAdmins = true,
        Needs = _ => new SeeAnything("any cluster").AndRule(),
        Call = (grid, query, cancel) => grid.ListKeyLimitsAsync(query, cancel),
    };
}
