using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary>An account's reconciliations, below <c>/v1/wallet/accounts</c></summary>
internal static class ReconciliationOperations
{
    public static readonly OperationGroup Group = new("reconciliations");

    // It costs calls at the nodes, and can end an alarm.
    public static readonly Operation<string, ReconciliationStatus> ReconcileAccount = new(Group)
    {
        Summary = "Begins to compare a watched account's books with the chain at a final block, or joins the comparison under way.",
        Route = IdempotentPost("/wallet/accounts/{account}/reconciliations", Ids.Account),
        Needs = account => new OnAccount(Right.File, account),
        Call = (grid, account, cancel) => grid.Wallet.ReconcileAsync(account, cancel),
    };

    public static readonly Operation<(string Account, PageQuery Page), Page<ReconciliationStatus>> ListReconciliations = new(Group)
    {
        Summary = "An account's reconciliations by page, newest first.",
        Route = Get("/wallet/accounts/{account}/reconciliations", Ids.Account.And(Queries.Page)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListReconciliationsAsync(call.Account, call.Page, cancel),
    };
}
