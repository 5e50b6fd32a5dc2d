using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary>An account's deposit addresses, deposits and watch, below <c>/v1/wallet/accounts</c></summary>
internal static class DepositOperations
{
    private const Right Operate = Right.File | Right.Execute;

    public static readonly OperationGroup Group = new("deposits");

    public static readonly Operation<(string Account, AddressOrder Body), Page<DepositAddress>> IssueDepositAddresses = new(Group)
    {
        Summary = "The deposit address of each customer: the same one each time, and watched from now on.",
        Route = IdempotentPost("/wallet/accounts/{account}/addresses", Ids.Account.And(Body<AddressOrder>())),
        Needs = call => new OnAccount(Right.File, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.IssueAddressesAsync(call.Account, call.Body, cancel),
    };

    public static readonly Operation<(string Account, AddressQuery Query), Page<DepositAddress>> ListDepositAddresses = new(Group)
    {
        Summary = "The deposit addresses that an account has given out, by page in order of reference.",
        Route = Get("/wallet/accounts/{account}/addresses", Ids.Account.And(DepositQueries.Addresses)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListAddressesAsync(call.Account, call.Query, cancel),
    };

    public static readonly Operation<(string Account, DepositQuery Query), Page<DepositStatus>> ListDeposits = new(Group)
    {
        Summary = "An account's deposits by page, newest first.",
        Route = Get("/wallet/accounts/{account}/deposits", Ids.Account.And(DepositQueries.Deposits)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListDepositsAsync(call.Account, call.Query, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<string, WatchStatus> GetWatch = new(Group)
    {
        Summary = "Whether an account is watched, and how far its chain's watcher has come.",
        Route = Get("/wallet/accounts/{account}/watch", Ids.Account),
        Needs = account => new OnAccount(Right.See, account),
        Call = (grid, account, cancel) => grid.Wallet.GetWatchAsync(account, cancel),
        IsOpenToAdmins = true,
    };

    // A rescan costs calls at the nodes for each of its blocks.
    public static readonly Operation<(string Account, WatchOrder Body), WatchStatus> WatchAccount = new(Group)
    {
        Summary = "Has an account's deposits recorded from now on, and earlier blocks read again if a height is given.",
        Route = IdempotentPost("/wallet/accounts/{account}/watch", Ids.Account.And(Body<WatchOrder>())),
        Needs = call => new OnAccount(call.Body.RescanFrom is null ? Right.File : Operate, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.WatchAsync(call.Account, call.Body, cancel),
    };

    // It decides for all accounts of the chain.
    public static readonly Operation<string, WatchStatus> ResumeWatch = new(Group)
    {
        Summary = "Accepts the chain that the blockchain nodes have after a final block was lost, and goes on crediting deposits.",
        Route = IdempotentPost("/wallet/accounts/{account}/watch/resume", Ids.Account),
        Needs = _ => On(Operate, RightsScope.Grid),
        Call = (grid, account, cancel) => grid.Wallet.ResumeWatchAsync(account, cancel),
    };

    // So does this.
    public static readonly Operation<(string Account, GiveUpOrder Body), WatchStatus> GiveUpBlocks = new(Group)
    {
        Summary = "Stops the watcher's tries of overdue blocks. Deposits there may stay missing.",
        Route = IdempotentPost("/wallet/accounts/{account}/watch/give-up", Ids.Account.And(Body<GiveUpOrder>())),
        Needs = _ => On(Operate, RightsScope.Grid),
        Call = (grid, call, cancel) => grid.Wallet.GiveUpBlocksAsync(call.Account, call.Body, cancel),
    };
}
