using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/wallet</c></summary>
internal static class WalletOperations
{
    // The wallet files a request and executes it in the caller's name.
    private const Right Pay = Right.File | Right.Execute;

    public static readonly OperationGroup Group = new("wallet");

    public static readonly Operation<Done, Page<WalletChain>> ListWalletChains = new(Group)
    {
        Summary = "The chains that the grid has blockchain nodes of.",
        Route = Get("/wallet/chains"),
        Needs = _ => new SeeAnything("any cluster"),
        Call = (grid, _, cancel) => grid.Wallet.ListChainsAsync(cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<ChainCheckOrder, ChainCheck> CheckWalletChain = new(Group)
    {
        Summary = "Tries all that the wallet needs at each blockchain node of a chain. It moves no coin.",
        Route = IdempotentPost("/wallet/chain-checks", Body<ChainCheckOrder>()),

        // A new check spends calls that all of the grid's customers share.
        Needs = body => body.Cached is true ? new SeeAnything("any cluster") : On(Right.See, RightsScope.Grid),
        Call = (grid, body, cancel) => grid.Wallet.CheckChainAsync(body, cancel),
    };

    public static readonly Operation<PageQuery, Page<WalletAccountStatus>> ListWalletAccounts = new(Group)
    {
        Summary = "The accounts by page, in order of name.",
        Route = Get("/wallet/accounts", Queries.Page),
        Needs = _ => SeeOnAnswer,
        Call = (grid, page, cancel) => grid.Wallet.ListAccountsAsync(page, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<AccountOpening, WalletAccountStatus> OpenWalletAccount = new(Group)
    {
        Summary = "Opens an account, of a key of the grid or of a user's own.",
        Route = IdempotentPost("/wallet/accounts", Body<AccountOpening>()),

        // Switching the chain rule off dismisses every stranger. Switching it on doubts the past, which can hold all orders.
        Needs = body => On(body.UsedElsewhere is null ? Right.File : Pay, ScopeOf(body)),
        Call = (grid, body, cancel) => grid.Wallet.OpenAccountAsync(body, cancel),
    };

    public static readonly Operation<string, WalletAccountStatus> GetWalletAccount = new(Group)
    {
        Summary = "One account.",
        Route = Get("/wallet/accounts/{account}", Ids.Account),
        Needs = account => new OnAccount(Right.See, account),
        Call = (grid, account, cancel) => grid.Wallet.GetAccountAsync(account, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<string, Page<AssetBalance>> GetBalances = new(Group)
    {
        Summary = "What an account holds now, and what payments under way leave of it.",
        Route = Get("/wallet/accounts/{account}/balances", Ids.Account),
        Needs = account => new OnAccount(Right.See, account),
        Call = (grid, account, cancel) => grid.Wallet.GetBalancesAsync(account, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<string, Page<BookEntry>> GetAddressBook = new(Group)
    {
        Summary = "The payees that the administrators of the account's key approved.",
        Route = Get("/wallet/accounts/{account}/address-book", Ids.Account),
        Needs = account => new OnAccount(Right.See, account),
        Call = (grid, account, cancel) => grid.Wallet.GetAddressBookAsync(account, cancel),
    };

    public static readonly Operation<(string Account, PageQuery Page), Page<StrangerStatus>> ListStrangers = new(Group)
    {
        Summary = "What the account's key has paid without the wallet, and nobody has explained.",
        Route = Get("/wallet/accounts/{account}/strangers", Ids.Account.And(Queries.Page)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListStrangersAsync(call.Account, call.Page, cancel),
    };

    // It decides whether an order is paid.
    public static readonly Operation<(string Account, Adoption Body), WalletAccountStatus> AdoptStranger = new(Group)
    {
        Summary = "Says which order such a transaction paid, or that it paid none, or whose a forgotten deposit address is.",
        Route = IdempotentPost("/wallet/accounts/{account}/adoptions", Ids.Account.And(Body<Adoption>())),
        Needs = call => new OnAccount(Pay, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.AdoptAsync(call.Account, call.Body, cancel),
    };

    public static readonly Operation<string, WalletAccountStatus> RepairWalletAccount = new(Group)
    {
        Summary = "Compares final payments with the chain, sends lost ones again, and ends the alarm once none is missing.",
        Route = IdempotentPost("/wallet/accounts/{account}/repair", Ids.Account),
        Needs = account => new OnAccount(Pay, account),
        Call = (grid, account, cancel) => grid.Wallet.RepairAccountAsync(account, cancel),
    };

    public static readonly Operation<Done, WalletLedgers> GetLedgers = new(Group)
    {
        Summary = "Asks the nodes how all ledgers stand: which accounts wait and why, and which holders lag.",
        Route = Get("/wallet/ledgers"),
        Needs = _ => On(Right.See, RightsScope.Grid),
        Call = (grid, _, cancel) => grid.Wallet.GetLedgersAsync(cancel),
    };

    public static readonly Operation<string, LedgerStatus> GetLedger = new(Group)
    {
        Summary = "How an account's ledger stood at the last check.",
        Route = Get("/wallet/accounts/{account}/ledger", Ids.Account),
        Needs = account => new OnAccount(Right.See, account),
        Call = (grid, account, cancel) => grid.Wallet.GetLedgerAsync(account, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<WalletRepairOrder, WalletRepairStatus> RepairWallet = new(Group)
    {
        Summary = "Has the database catch up with the ledgers now, or accepts that most holders are lost.",
        Route = IdempotentPost("/wallet/repair", Body<WalletRepairOrder>()),
        Needs = _ => On(Right.Operate, RightsScope.Grid),
        Call = (grid, body, cancel) => grid.Wallet.RepairAsync(body, cancel),
    };

    public static readonly Operation<(string Account, PaymentOrder Body), PaymentStatus> PreviewPayment = new(Group)
    {
        Summary = "Builds and explains a payment, and keeps nothing.",
        Route = IdempotentPost("/wallet/accounts/{account}/preview", Ids.Account.And(Body<PaymentOrder>())),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.PreviewAsync(call.Account, call.Body, cancel),
    };

    public static readonly Operation<(string Account, PaymentOrder Body), PaymentStatus> SendPayment = new(Group)
    {
        Summary = "Orders a payment, which goes on by itself once its request is approved. The same id is paid once.",
        Route = IdempotentPost("/wallet/accounts/{account}/payments", Ids.Account.And(Body<PaymentOrder>())),
        Needs = call => new OnAccount(Pay, call.Account),
        PaymentStep = PaymentStep.Order,
        Call = (grid, call, cancel) => grid.Wallet.SendAsync(call.Account, call.Body, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(string Account, PageQuery Page), Page<PaymentStatus>> ListPayments = new(Group)
    {
        Summary = "An account's payments by page, newest first.",
        Route = Get("/wallet/accounts/{account}/payments", Ids.Account.And(Queries.Payments)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.ListPaymentsAsync(call.Account, call.Page, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(string Account, string Payment), PaymentStatus> GetPayment = new(Group)
    {
        Summary = "One payment.",
        Route = Get("/wallet/accounts/{account}/payments/{payment}", Ids.Account.And(Ids.Payment)),
        Needs = call => new OnAccount(Right.See, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.GetPaymentAsync(call.Account, call.Payment, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(string Account, string Payment, SignedPayment Body), PaymentStatus> SubmitSignedPayment = new(Group)
    {
        Summary = "Brings the signed form of the transaction that a payment waits for.",
        Route = IdempotentPost(
            "/wallet/accounts/{account}/payments/{payment}/signature",
            Ids.Account.And(Ids.Payment, Body<SignedPayment>())
        ),
        Needs = call => new OnAccount(Pay, call.Account),
        PaymentStep = PaymentStep.End,
        Call = (grid, call, cancel) => grid.Wallet.SubmitSignedAsync(call.Account, call.Payment, call.Body, cancel),
    };

    // Unless it names the transaction that it replaces, a repetition would raise the fee again.
    public static readonly Operation<(string Account, string Payment, ReplacementOrder Body), PaymentStatus> SpeedUpPayment = new(Group)
    {
        Summary = "Replaces a payment by the same with a higher fee.",
        Route = Post<(string, string, ReplacementOrder Body)>(
            "/wallet/accounts/{account}/payments/{payment}/speed-up",
            Ids.Account.And(Ids.Payment, Body<ReplacementOrder>()),
            isIdempotent: call => call.Body.Replaces is not null
        ),
        Needs = call => new OnAccount(Pay, call.Account),
        Call = (grid, call, cancel) => grid.Wallet.SpeedUpAsync(call.Account, call.Payment, call.Body, cancel),
    };

    public static readonly Operation<(string Account, string Payment, ReplacementOrder Body), PaymentStatus> CancelPayment = new(Group)
    {
        Summary = "Drops a payment that is not signed; replaces one that is by a transaction that pays nobody.",
        Route = IdempotentPost(
            "/wallet/accounts/{account}/payments/{payment}/cancel",
            Ids.Account.And(Ids.Payment, Body<ReplacementOrder>())
        ),
        Needs = call => new OnAccount(Pay, call.Account).AndRule(),
        PaymentStep = PaymentStep.End,
        Call = (grid, call, cancel) => grid.Wallet.CancelAsync(call.Account, call.Payment, call.Body, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<RequestId, PaymentStatus> FindPayment = new(Group)
    {
        Summary = "The payment that a request was filed for.",
        Route = Get("/wallet/requests/{request}", Ids.Request),
        Needs = _ => SeeOnAnswer,
        Call = (grid, request, cancel) => grid.Wallet.FindPaymentAsync(request, cancel),
        IsOpenToAdmins = true,
    };

    private static RightsScope ScopeOf(AccountOpening opening) =>
        opening switch
        {
            { Cluster: { } cluster, KeyId: { } key } => new RightsScope.OfKey(cluster, key),
            { Cluster: { } cluster } => new RightsScope.OfCluster(cluster),
            _ => RightsScope.Grid,
        };
}
