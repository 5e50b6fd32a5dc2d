using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/operators</c></summary>
internal static class OperatorOperations
{
    public static readonly OperationGroup Group = new("operators");

    public static readonly Operation<PageQuery, Page<OperatorStatus>> ListOperators = new(Group)
    {
        Summary = "Trust operators' public keys by page, in order of identity.",
        Route = Get("/operators", Queries.Page),
        Needs = _ => On(Right.See, RightsScope.Trusts),
        Call = (grid, page, cancel) => grid.Trusts.ListOperatorsAsync(page, cancel),
    };

    public static readonly Operation<OperatorRegistration, OperatorStatus> RegisterOperator = new(Group)
    {
        Summary = "Makes a Trust operator's certificate known, so that others can name them in a Trust.",
        Route = IdempotentPost("/operators", Body<OperatorRegistration>()),
        Needs = _ => On(Right.Operate, RightsScope.Trusts),
        Call = (grid, body, cancel) => grid.Trusts.RegisterOperatorAsync(body, cancel),
    };
}
