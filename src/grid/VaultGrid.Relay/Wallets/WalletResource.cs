using VaultGrid.Grains;

namespace VaultGrid.Relay;

/// <summary><c>/v1/wallet</c></summary>
internal static class WalletResource
{
    private const string Tag = "wallet";
    private const string Account = "/accounts/{account}";
    private const string Payment = Account + "/payments/{payment}";

    private static VaultGridJson Bodies => VaultGridJson.Requests;

    private static VaultGridJson Answers => VaultGridJson.Answers;

    public static void Map(RouteGroupBuilder v1)
    {
        var wallet = v1.MapGroup("/wallet").AddEndpointFilter(CheckNamesAsync);
        wallet
            .MapGet("/chains", (Delegate)ListChainsAsync)
            .Answers<Page<WalletChain>>(Tag, "listWalletChains", "The chains that the grid has nodes of.");
        wallet
            .MapGet("/accounts", ListAccountsAsync)
            .TakesQuery("after", "limit")
            .Answers<Page<WalletAccountStatus>>(Tag, "listWalletAccounts", "The accounts by page, in order of name.");
        wallet
            .MapPost("/accounts", (Delegate)OpenAsync)
            .Takes<AccountOpening>()
            .Answers<WalletAccountStatus>(Tag, "openWalletAccount", "Opens an account, of a key of the grid or of a user's own.");
        wallet.MapGet(Account, GetAccountAsync).Answers<WalletAccountStatus>(Tag, "getWalletAccount", "One account.");
        wallet
            .MapGet(Account + "/balances", GetBalancesAsync)
            .Answers<Page<AssetBalance>>(Tag, "getBalances", "What an account holds now, and what payments under way leave of it.");
        wallet
            .MapGet(Account + "/address-book", GetAddressBookAsync)
            .Answers<Page<BookEntry>>(Tag, "getAddressBook", "The payees that the administrators of the account's key approved.");
        wallet
            .MapPost(Account + "/repair", RepairAsync)
            .Answers<WalletAccountStatus>(
                Tag,
                "repairWalletAccount",
                "Compares final payments with the chain, sends lost ones again, and ends the alarm once none is missing."
            );
        wallet
            .MapPost(Account + "/preview", PreviewAsync)
            .Takes<PaymentOrder>()
            .Answers<PaymentStatus>(Tag, "previewPayment", "Builds and explains a payment, and keeps nothing.");
        wallet
            .MapPost(Account + "/payments", SendAsync)
            .Takes<PaymentOrder>()
            .Answers<PaymentStatus>(
                Tag,
                "sendPayment",
                "Orders a payment, which goes on by itself once its request is approved. The same id is paid once."
            );
        wallet
            .MapGet(Account + "/payments", ListPaymentsAsync)
            .TakesQuery("after", "limit")
            .Answers<Page<PaymentStatus>>(Tag, "listPayments", "An account's payments by page, newest first.");
        wallet.MapGet(Payment, GetPaymentAsync).Answers<PaymentStatus>(Tag, "getPayment", "One payment.");
        wallet
            .MapPost(Payment + "/signature", SubmitAsync)
            .Takes<SignedPayment>()
            .Answers<PaymentStatus>(Tag, "submitSignedPayment", "Brings the signed form of the transaction that a payment waits for.");
        wallet
            .MapPost(Payment + "/speed-up", SpeedUpAsync)
            .Takes<ReplacementOrder>()
            .Answers<PaymentStatus>(Tag, "speedUpPayment", "Replaces a payment by the same with a higher fee.");
        wallet
            .MapPost(Payment + "/cancel", CancelAsync)
            .Takes<ReplacementOrder>()
            .Answers<PaymentStatus>(
                Tag,
                "cancelPayment",
                "Drops a payment that is not signed; replaces one that is by a transaction that pays nobody."
            );
        wallet
            .MapGet("/requests/{request}", FindPaymentAsync)
            .Answers<PaymentStatus>(Tag, "findPayment", "The payment that a request was filed for.");
    }

    private static ValueTask<object?> CheckNamesAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next) =>
        WalletNames.Check(call.HttpContext.GetRouteValue("account") as string, call.HttpContext.GetRouteValue("payment") as string)
            is { } misnamed
            ? new(new ProblemResult(misnamed))
            : next(call);

    private static Task<IResult> ListChainsAsync(HttpContext http) =>
        http.AnswerAsync(Answers.WalletChainPage, (grid, cancel) => grid.Wallet.ListChainsAsync(cancel));

    private static Task<IResult> ListAccountsAsync(string? after, string? limit, HttpContext http) =>
        Pages.Of(after, limit).Is(out var page, out var refusal)
            ? http.AnswerAsync(Answers.WalletAccountPage, (grid, cancel) => grid.Wallet.ListAccountsAsync(page, cancel))
            : refusal.Problem();

    private static Task<IResult> OpenAsync(HttpContext http) =>
        http.AnswerAsync(Bodies.AccountOpening, Answers.WalletAccountStatus, (grid, body, cancel) =>
            grid.Wallet.OpenAccountAsync(body, cancel)
        );

    private static Task<IResult> GetAccountAsync(string account, HttpContext http) =>
        http.AnswerAsync(Answers.WalletAccountStatus, (grid, cancel) => grid.Wallet.GetAccountAsync(account, cancel));

    private static Task<IResult> GetBalancesAsync(string account, HttpContext http) =>
        http.AnswerAsync(Answers.BalancePage, (grid, cancel) => grid.Wallet.GetBalancesAsync(account, cancel));

    private static Task<IResult> GetAddressBookAsync(string account, HttpContext http) =>
        http.AnswerAsync(Answers.AddressBookPage, (grid, cancel) => grid.Wallet.GetAddressBookAsync(account, cancel));

    private static Task<IResult> RepairAsync(string account, HttpContext http) =>
        http.AnswerAsync(Answers.WalletAccountStatus, (grid, cancel) => grid.Wallet.RepairAccountAsync(account, cancel));

    private static Task<IResult> PreviewAsync(string account, HttpContext http) =>
        http.AnswerAsync(Bodies.PaymentOrder, Answers.PaymentStatus, (grid, body, cancel) =>
            grid.Wallet.PreviewAsync(account, body, cancel)
        );

    private static Task<IResult> SendAsync(string account, HttpContext http) =>
        http.AnswerAsync(Bodies.PaymentOrder, Answers.PaymentStatus, (grid, body, cancel) => grid.Wallet.SendAsync(account, body, cancel));

    private static Task<IResult> ListPaymentsAsync(string account, string? after, string? limit, HttpContext http) =>
        Pages.Of(after, limit).Is(out var page, out var refusal)
            ? http.AnswerAsync(Answers.PaymentPage, (grid, cancel) => grid.Wallet.ListPaymentsAsync(account, page, cancel))
            : refusal.Problem();

    private static Task<IResult> GetPaymentAsync(string account, string payment, HttpContext http) =>
        http.AnswerAsync(Answers.PaymentStatus, (grid, cancel) => grid.Wallet.GetPaymentAsync(account, payment, cancel));

    private static Task<IResult> SubmitAsync(string account, string payment, HttpContext http) =>
        http.AnswerAsync(Bodies.SignedPayment, Answers.PaymentStatus, (grid, body, cancel) =>
            grid.Wallet.SubmitSignedAsync(account, payment, body, cancel)
        );

    private static Task<IResult> SpeedUpAsync(string account, string payment, HttpContext http) =>
        http.AnswerAsync(Bodies.ReplacementOrder, Answers.PaymentStatus, (grid, body, cancel) =>
            grid.Wallet.SpeedUpAsync(account, payment, body, cancel)
        );

    private static Task<IResult> CancelAsync(string account, string payment, HttpContext http) =>
        http.AnswerAsync(Bodies.ReplacementOrder, Answers.PaymentStatus, (grid, body, cancel) =>
            grid.Wallet.CancelAsync(account, payment, body, cancel)
        );

    private static Task<IResult> FindPaymentAsync(string request, HttpContext http) =>
        Ids.Request(request).Is(out var id, out var refusal)
            ? http.AnswerAsync(Answers.PaymentStatus, (grid, cancel) => grid.Wallet.FindPaymentAsync(id, cancel))
            : refusal.Problem();
}
