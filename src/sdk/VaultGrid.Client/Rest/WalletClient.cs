using VaultGrid.Client.Json;

namespace VaultGrid.Client;

/// <summary>The wallet over REST.</summary>
internal sealed class WalletClient(GridHttp http, Forwarding? forwarding) : IWallet
{
    private static VaultGridJson Bodies => VaultGridJson.Requests;

    private static VaultGridJson Answers => VaultGridJson.Answers;

    public Task<Outcome<Page<WalletChain>>> ListChainsAsync(CancellationToken cancellationToken) =>
        http.GetAsync($"{Routes.Wallet}/chains", Answers.WalletChainPage, forwarding, cancellationToken);

    public Task<Outcome<WalletAccountStatus>> OpenAccountAsync(AccountOpening opening, CancellationToken cancellationToken) =>
        http.PostAsync(
            $"{Routes.Wallet}/accounts",
            opening,
            Bodies.AccountOpening,
            Answers.WalletAccountStatus,
            forwarding,
            Repeating.Harmless,
            cancellationToken
        );

    public Task<Outcome<Page<WalletAccountStatus>>> ListAccountsAsync(PageQuery page, CancellationToken cancellationToken) =>
        http.GetAsync(Routes.Paged($"{Routes.Wallet}/accounts", page), Answers.WalletAccountPage, forwarding, cancellationToken);

    public Task<Outcome<WalletAccountStatus>> GetAccountAsync(string account, CancellationToken cancellationToken) =>
        http.GetAsync(Routes.WalletAccount(account), Answers.WalletAccountStatus, forwarding, cancellationToken);

    public Task<Outcome<Page<AssetBalance>>> GetBalancesAsync(string account, CancellationToken cancellationToken) =>
        http.GetAsync($"{Routes.WalletAccount(account)}/balances", Answers.BalancePage, forwarding, cancellationToken);

    public Task<Outcome<Page<BookEntry>>> GetAddressBookAsync(string account, CancellationToken cancellationToken) =>
        http.GetAsync($"{Routes.WalletAccount(account)}/address-book", Answers.AddressBookPage, forwarding, cancellationToken);

    public Task<Outcome<PaymentStatus>> PreviewAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        http.PostAsync(
            $"{Routes.WalletAccount(account)}/preview",
            order,
            Bodies.PaymentOrder,
            Answers.PaymentStatus,
            forwarding,
            Repeating.Harmless,
            cancellationToken
        );

    public Task<Outcome<PaymentStatus>> SendAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        http.PostAsync(
            $"{Routes.WalletAccount(account)}/payments",
            order,
            Bodies.PaymentOrder,
            Answers.PaymentStatus,
            forwarding,
            Repeating.Harmless,
            cancellationToken
        );

    public Task<Outcome<PaymentStatus>> GetPaymentAsync(string account, string payment, CancellationToken cancellationToken) =>
        http.GetAsync(Routes.Payment(account, payment), Answers.PaymentStatus, forwarding, cancellationToken);

    public Task<Outcome<PaymentStatus>> FindPaymentAsync(RequestId request, CancellationToken cancellationToken) =>
        http.GetAsync($"{Routes.Wallet}/requests/{request}", Answers.PaymentStatus, forwarding, cancellationToken);

    public Task<Outcome<Page<PaymentStatus>>> ListPaymentsAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        http.GetAsync(Routes.Paged($"{Routes.WalletAccount(account)}/payments", page), Answers.PaymentPage, forwarding, cancellationToken);

    public Task<Outcome<PaymentStatus>> SubmitSignedAsync(
        string account,
        string payment,
        SignedPayment signature,
        CancellationToken cancellationToken
    ) =>
        http.PostAsync(
            $"{Routes.Payment(account, payment)}/signature",
            signature,
            Bodies.SignedPayment,
            Answers.PaymentStatus,
            forwarding,
            Repeating.Harmless,
            cancellationToken
        );

    public Task<Outcome<PaymentStatus>> SpeedUpAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) =>
        http.PostAsync(
            $"{Routes.Payment(account, payment)}/speed-up",
            order,
            Bodies.ReplacementOrder,
            Answers.PaymentStatus,
            forwarding,
            RepeatingOf(order),
            cancellationToken
        );

    public Task<Outcome<PaymentStatus>> CancelAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) =>
        http.PostAsync(
            $"{Routes.Payment(account, payment)}/cancel",
            order,
            Bodies.ReplacementOrder,
            Answers.PaymentStatus,
            forwarding,
            Repeating.Harmless,
            cancellationToken
        );

    public Task<Outcome<WalletAccountStatus>> RepairAccountAsync(string account, CancellationToken cancellationToken) =>
        http.PostAsync(
            $"{Routes.WalletAccount(account)}/repair",
            Answers.WalletAccountStatus,
            forwarding,
            Repeating.Harmless,
            cancellationToken
        );

    // Unless it names what it replaces, a repetition would raise the fee again.
    private static Repeating RepeatingOf(ReplacementOrder order) =>
        order.Replaces is null ? Repeating.IfNothingWasDone : Repeating.Harmless;
}
