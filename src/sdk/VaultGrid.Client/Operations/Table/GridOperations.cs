using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/grid</c> and <c>/v1/rights</c></summary>
internal static class GridOperations
{
    public static readonly OperationGroup Group = new("grid");

    public static readonly Operation<Done, GridStatus> GetGrid = new(Group)
    {
        Summary = "The grid: its engine, its clusters and whether they serve.",
        Route = Get("/grid"),
        Needs = _ => SeeOnAnswer,
        Call = (grid, _, cancel) => grid.GetGridAsync(cancel),
        Audience = Audience.ClientsAndRelays,
        IsOpenToAdmins = true,
    };

    public static readonly Operation<Done, RightsStatus> GetRights = new(Group)
    {
        Summary = "Who may see and do what: the caller's own grants, and the document for who sees the whole grid.",
        Route = Get("/rights"),
        Needs = _ => SeeOnAnswer,
        Call = (grid, _, cancel) => grid.GetRightsAsync(cancel),
    };
}
