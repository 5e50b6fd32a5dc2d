using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary>An account's reconciliations and what else its statement needs, below <c>/v1/wallet/accounts</c></summary>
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
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(string Account, PageQuery Page), Page<PaymentStatus>> ListAddressPayments = new(Group)
    {
        Summary = "The payments that an account's deposit addresses have made, by page: sweeps and returns.",
        Route = Get("/wallet/accounts/{account}/address-payments", Ids.Account.And(Queries.Page)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListAddressPaymentsAsync(call.Account, call.Page, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(string Account, PageQuery Page), Page<DepositStatus>> ListInternalTransfers = new(Group)
    {
        Summary = "What came to an account's addresses as gas, sweep or change, by page. Credit none of it.",
        Route = Get("/wallet/accounts/{account}/internal-transfers", Ids.Account.And(Queries.Page)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListInternalTransfersAsync(call.Account, call.Page, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(string Account, PageQuery Page), Page<PricePeriod>> ListPrices = new(Group)
    {
        Summary = "The prices that the policy of an account's key has had, by page and oldest first.",
        Route = Get("/wallet/accounts/{account}/prices", Ids.Account.And(Queries.Page)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListPricesAsync(call.Account, call.Page, cancel),
        IsOpenToAdmins = true,
    };
}
