namespace VaultGrid.Client;

/// <summary>
/// Accounts on EVM chains and Bitcoin (docs/build/payments.md). The wallet builds a payment, keeps it, files its request, and goes on by
/// itself once that is approved: it has it signed, sends it and follows it until it is final.
/// </summary>
/// <remarks>
/// Every call may be repeated. After a time-out, repeat the order under the same <see cref="PaymentOrder.Id"/>: it is never paid twice.
/// </remarks>
public partial interface IWallet
{
    /// <summary>The chains that the grid has nodes of.</summary>
    Task<Outcome<Page<WalletChain>>> ListChainsAsync(CancellationToken cancellationToken);

    /// <summary>Tries all that the wallet needs at each blockchain node of a chain, for up to 20 seconds. It moves no coin.</summary>
    Task<Outcome<ChainCheck>> CheckChainAsync(ChainCheckOrder order, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<ChainCheck>>(new Refusal(RefusalCode.InputUnsupported, "this implementation of IWallet checks no chains"));

    /// <summary>Opens an account; <c>wallet.conflict</c> where its name is taken, or it is open under another name.</summary>
    Task<Outcome<WalletAccountStatus>> OpenAccountAsync(AccountOpening opening, CancellationToken cancellationToken);

    /// <summary>The accounts by page, in order of name.</summary>
    Task<Outcome<Page<WalletAccountStatus>>> ListAccountsAsync(PageQuery page, CancellationToken cancellationToken);

    /// <summary>One account. No node is asked.</summary>
    Task<Outcome<WalletAccountStatus>> GetAccountAsync(string account, CancellationToken cancellationToken);

    /// <summary>What an account holds now, the chain's coin first.</summary>
    Task<Outcome<Page<AssetBalance>>> GetBalancesAsync(string account, CancellationToken cancellationToken);

    /// <summary>
    /// Whom an account pays: the addresses of its chain in the list <c>book</c> of its key's policy, which administrators approved.
    /// </summary>
    Task<Outcome<Page<BookEntry>>> GetAddressBookAsync(string account, CancellationToken cancellationToken);

    /// <summary>Builds and explains a payment, and keeps nothing.</summary>
    Task<Outcome<PaymentStatus>> PreviewAsync(string account, PaymentOrder order, CancellationToken cancellationToken);

    /// <summary>
    /// Orders a payment; it is stored when this answers. The same order again answers where it stands, another one under its id is
    /// <c>wallet.conflict</c>.
    /// </summary>
    Task<Outcome<PaymentStatus>> SendAsync(string account, PaymentOrder order, CancellationToken cancellationToken);

    /// <summary>One payment.</summary>
    Task<Outcome<PaymentStatus>> GetPaymentAsync(string account, string payment, CancellationToken cancellationToken);

    /// <summary>The payment that a request was filed for; <c>resource.unknown</c> where it is none of the wallet's.</summary>
    Task<Outcome<PaymentStatus>> FindPaymentAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>An account's payments by page, newest first. A <see cref="PaymentQuery"/> selects one state.</summary>
    Task<Outcome<Page<PaymentStatus>>> ListPaymentsAsync(string account, PageQuery page, CancellationToken cancellationToken);

    /// <summary>
    /// Brings the signed form of <see cref="PaymentStatus.Unsigned"/>. Anything but that transaction, signed by the account, is
    /// <c>wallet.signature</c>.
    /// </summary>
    Task<Outcome<PaymentStatus>> SubmitSignedAsync(
        string account,
        string payment,
        SignedPayment signature,
        CancellationToken cancellationToken
    );

    /// <summary>Replaces a payment that is in no block yet by the same with a higher fee.</summary>
    Task<Outcome<PaymentStatus>> SpeedUpAsync(string account, string payment, ReplacementOrder order, CancellationToken cancellationToken);

    /// <summary>
    /// Drops a payment that nobody has signed. One that is signed is replaced by a transaction that pays nobody, and the chain decides
    /// which of the two happens.
    /// </summary>
    Task<Outcome<PaymentStatus>> CancelAsync(string account, string payment, ReplacementOrder order, CancellationToken cancellationToken);

    /// <summary>
    /// Compares an account's final payments with the chain, and sends lost ones again. Its <see cref="WalletAccountStatus.Alarm"/> ends
    /// once each of them is in a block or was given up.
    /// </summary>
    Task<Outcome<WalletAccountStatus>> RepairAccountAsync(string account, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<WalletAccountStatus>>(
            new Refusal(RefusalCode.InputUnsupported, "this implementation of IWallet repairs no accounts")
        );

    /// <summary>Asks the nodes how all accounts' ledgers stand: which accounts wait and why, and which holders lag.</summary>
    Task<Outcome<WalletLedgers>> GetLedgersAsync(CancellationToken cancellationToken) => NoLedgers<WalletLedgers>();

    /// <summary>How one account's ledger stood at the grid's last check, some seconds ago.</summary>
    Task<Outcome<LedgerStatus>> GetLedgerAsync(string account, CancellationToken cancellationToken) => NoLedgers<LedgerStatus>();

    /// <summary>
    /// Has the database catch up with all ledgers now, as it does by itself, and tells what came back. While a long refill runs, the answer
    /// is <c>grid.unavailable</c>, and <see cref="GetLedgersAsync"/> shows the progress.
    /// </summary>
    Task<Outcome<WalletRepairStatus>> RepairAsync(WalletRepairOrder order, CancellationToken cancellationToken) =>
        NoLedgers<WalletRepairStatus>();

    /// <summary>Builds and checks a batch of payouts, and keeps nothing.</summary>
    Task<Outcome<BatchStatus>> PreviewBatchAsync(string account, BatchOrder order, CancellationToken cancellationToken) => NoBatches();

    /// <summary>Orders up to 1,000 payouts under one request, all or none. The same order again answers where it stands.</summary>
    Task<Outcome<BatchStatus>> SendBatchAsync(string account, BatchOrder order, CancellationToken cancellationToken) => NoBatches();

    /// <summary>One batch, with the state of each payout.</summary>
    Task<Outcome<BatchStatus>> GetBatchAsync(string account, string batch, CancellationToken cancellationToken) => NoBatches();

    /// <summary>Cancels each payout of a batch that is in no block, as <see cref="CancelAsync"/> does.</summary>
    Task<Outcome<BatchStatus>> CancelBatchAsync(
        string account,
        string batch,
        ReplacementOrder order,
        CancellationToken cancellationToken
    ) => NoBatches();

    private static Task<Outcome<T>> NoLedgers<T>()
        where T : notnull =>
        Task.FromResult<Outcome<T>>(new Refusal(RefusalCode.InputUnsupported, "this implementation of IWallet keeps no ledgers"));

    private static Task<Outcome<BatchStatus>> NoBatches() =>
        Task.FromResult<Outcome<BatchStatus>>(new Refusal(RefusalCode.InputUnsupported, "this implementation of IWallet has no batches"));
}
