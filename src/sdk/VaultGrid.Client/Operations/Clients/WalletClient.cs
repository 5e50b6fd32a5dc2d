namespace VaultGrid.Client.Operations;

/// <summary>Sends each method of <see cref="IWallet"/> as its operation.</summary>
internal sealed partial class WalletClient(IOperationTransport transport) : IWallet
{
    public Task<Outcome<Page<WalletChain>>> ListChainsAsync(CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.ListWalletChains, default, cancellationToken);

    public Task<Outcome<WalletAccountStatus>> OpenAccountAsync(AccountOpening opening, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.OpenWalletAccount, opening, cancellationToken);

    public Task<Outcome<Page<WalletAccountStatus>>> ListAccountsAsync(PageQuery page, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.ListWalletAccounts, page, cancellationToken);

    public Task<Outcome<WalletAccountStatus>> GetAccountAsync(string account, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.GetWalletAccount, account, cancellationToken);

    public Task<Outcome<Page<AssetBalance>>> GetBalancesAsync(string account, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.GetBalances, account, cancellationToken);

    public Task<Outcome<Page<BookEntry>>> GetAddressBookAsync(string account, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.GetAddressBook, account, cancellationToken);

    public Task<Outcome<PaymentStatus>> PreviewAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.PreviewPayment, (account, order), cancellationToken);

    public Task<Outcome<PaymentStatus>> SendAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.SendPayment, (account, order), cancellationToken);

    public Task<Outcome<PaymentStatus>> GetPaymentAsync(string account, string payment, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.GetPayment, (account, payment), cancellationToken);

    public Task<Outcome<PaymentStatus>> FindPaymentAsync(RequestId request, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.FindPayment, request, cancellationToken);

    public Task<Outcome<Page<PaymentStatus>>> ListPaymentsAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.ListPayments, (account, page), cancellationToken);

    public Task<Outcome<PaymentStatus>> SubmitSignedAsync(
        string account,
        string payment,
        SignedPayment signature,
        CancellationToken cancellationToken
    ) => transport.SendAsync(WalletOperations.SubmitSignedPayment, (account, payment, signature), cancellationToken);

    public Task<Outcome<PaymentStatus>> SpeedUpAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) => transport.SendAsync(WalletOperations.SpeedUpPayment, (account, payment, order), cancellationToken);

    public Task<Outcome<PaymentStatus>> CancelAsync(
        string account,
        string payment,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) => transport.SendAsync(WalletOperations.CancelPayment, (account, payment, order), cancellationToken);

    public Task<Outcome<WalletAccountStatus>> RepairAccountAsync(string account, CancellationToken cancellationToken) =>
        transport.SendAsync(WalletOperations.RepairWalletAccount, account, cancellationToken);

    public Task<Outcome<BatchStatus>> PreviewBatchAsync(string account, BatchOrder order, CancellationToken cancellationToken) =>
        transport.SendAsync(BatchOperations.PreviewBatch, (account, order), cancellationToken);

    public Task<Outcome<BatchStatus>> SendBatchAsync(string account, BatchOrder order, CancellationToken cancellationToken) =>
        transport.SendAsync(BatchOperations.SendBatch, (account, order), cancellationToken);

    public Task<Outcome<BatchStatus>> GetBatchAsync(string account, string batch, CancellationToken cancellationToken) =>
        transport.SendAsync(BatchOperations.GetBatch, (account, batch), cancellationToken);

    public Task<Outcome<BatchStatus>> CancelBatchAsync(
        string account,
        string batch,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) => transport.SendAsync(BatchOperations.CancelBatch, (account, batch, order), cancellationToken);
}
