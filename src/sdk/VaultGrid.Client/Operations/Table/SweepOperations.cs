using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary>An account's sweeps, below <c>/v1/wallet/accounts</c></summary>
internal static class SweepOperations
{
    public static readonly OperationGroup Group = new("sweeps");

    public static readonly Operation<(string Account, SweepOrder Body), Page<SweepStatus>> SweepDeposits = new(Group)
    {
        Summary = "Begins the sweeps that final deposits are worth, and orders the payments that those under way need next.",

        // Each retry may cost a top-up.
        Route = Post<(string, SweepOrder Body)>(
            "/wallet/accounts/{account}/sweeps",
            Ids.Account.And(Body<SweepOrder>()),
            isIdempotent: call => call.Body.Retry is not true
        ),
        Needs = call => new OnAccount(Right.File | Right.Execute, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.SweepAsync(call.Account, call.Body, cancel),
    };

    public static readonly Operation<(string Account, PageQuery Page), Page<SweepStatus>> ListSweeps = new(Group)
    {
        Summary = "An account's sweeps by page, newest first.",
        Route = Get("/wallet/accounts/{account}/sweeps", Ids.Account.And(Queries.Page)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListSweepsAsync(call.Account, call.Page, cancel),
    };
}
