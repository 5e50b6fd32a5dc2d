using Orleans.Concurrency;

namespace VaultGrid.Grains;

/// <summary>
/// The door to the wallet (key: <see cref="IGridGrain.Key"/>). What is stored it reads itself, so that no slow node keeps a reader waiting.
/// </summary>
[Alias("vg.bridge.wallet.v1")]
public interface IWalletBridgeGrain : IGrainWithStringKey
{
    /// <summary>The chains of this silo's settings.</summary>
    [Alias("chains")]
    Task<Answer<WalletPage<WalletChainReport>>> ListChainsAsync(CancellationToken cancellationToken);

    /// <summary>What a chain's nodes can do, as this silo finds it or has lately found it.</summary>
    [Alias("chain-check")]
    Task<Answer<ChainCheckReport>> CheckChainAsync(string chain, bool cached, CancellationToken cancellationToken);

    /// <summary>Opens an account; the same again answers the same.</summary>
    [Alias("open")]
    Task<Answer<WalletAccount>> OpenAsync(OpenAccount command, CancellationToken cancellationToken);

    /// <summary>Accounts in order of name.</summary>
    [Alias("accounts")]
    Task<Answer<WalletPage<WalletAccount>>> ListAccountsAsync(string? after, int limit, CancellationToken cancellationToken);

    /// <summary>The payments of an account and of its deposit addresses that have not ended, and are in no block.</summary>
    [Alias("payments-open")]
    Task<Answer<WalletPage<Payment>>> ListOpenPaymentsAsync(string account, string? after, int limit, CancellationToken cancellationToken);

    /// <summary>One account.</summary>
    [Alias("account")]
    Task<Answer<WalletAccount>> GetAccountAsync(string account, CancellationToken cancellationToken);

    /// <summary>An account's address book.</summary>
    [Alias("book")]
    Task<Answer<WalletPage<PayeeReport>>> GetAddressBookAsync(string account, CancellationToken cancellationToken);

    /// <summary>An account's payments, newest first.</summary>
    [Alias("payments")]
    Task<Answer<WalletPage<Payment>>> ListPaymentsAsync(string account, string? after, int limit, CancellationToken cancellationToken);

    /// <summary>An account's payments in one state, newest first.</summary>
    [Alias("payments-in-state")]
    Task<Answer<WalletPage<Payment>>> ListPaymentsInStateAsync(
        string account,
        PaymentState state,
        string? after,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>One payment.</summary>
    [Alias("payment")]
    Task<Answer<Payment>> GetPaymentAsync(string account, string payment, CancellationToken cancellationToken);

    /// <summary>The payment that a request was filed for.</summary>
    [Alias("find")]
    Task<Answer<Payment>> FindPaymentAsync(RequestId request, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.GetBalancesAsync"/>
    [Alias("balances")]
    Task<Answer<WalletPage<BalanceReport>>> GetBalancesAsync(string account, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.PreviewAsync"/>
    [Alias("preview")]
    Task<Answer<Payment>> PreviewAsync(string account, OrderPayment order, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.OrderAsync"/>
    [Alias("order")]
    Task<Answer<Payment>> OrderAsync(string account, OrderPayment order, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.SubmitAsync"/>
    [Alias("signature")]
    Task<Answer<Payment>> SubmitAsync(string account, SubmitSignature command, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.ReplaceAsync"/>
    [Alias("replace")]
    Task<Answer<Payment>> ReplaceAsync(string account, ReplacePayment command, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.RepairAsync"/>
    [Alias("repair")]
    Task<Answer<WalletAccount>> RepairAsync(string account, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletLedgersGrain.RepairAsync"/>
    [Alias("repair-all")]
    Task<Answer<WalletRepairReport>> RepairAllAsync(bool acceptsLacks, CancellationToken cancellationToken);

    /// <summary>How all ledgers stand, after the nodes were asked.</summary>
    [Alias("ledgers")]
    Task<Answer<LedgersReport>> GetLedgersAsync(CancellationToken cancellationToken);

    /// <summary>How an account's ledger stood at the last check.</summary>
    [Alias("ledger")]
    Task<Answer<LedgerReport>> GetLedgerAsync(string account, CancellationToken cancellationToken);

    /// <summary>A request has one more approval. Where this is lost, its account finds out at its next look.</summary>
    [Alias("approved"), OneWay]
    Task NoticeApprovalAsync(RequestId request, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.PreviewBatchAsync"/>
    [Alias("batch-preview")]
    Task<Answer<BatchReport>> PreviewBatchAsync(string account, OrderBatch order, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.OrderBatchAsync"/>
    [Alias("batch-order")]
    Task<Answer<BatchReport>> OrderBatchAsync(string account, OrderBatch order, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.CancelBatchAsync"/>
    [Alias("batch-cancel")]
    Task<Answer<BatchReport>> CancelBatchAsync(string account, ReplacePayment command, CancellationToken cancellationToken);

    /// <inheritdoc cref="IWalletAccountGrain.ListStrangersAsync"/>
    [Alias("strangers")]
    Task<Answer<WalletPage<StrangerReport>>> ListStrangersAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    );

    /// <inheritdoc cref="IWalletAccountGrain.AdoptAsync"/>
    [Alias("adopt")]
    Task<Answer<WalletAccount>> AdoptAsync(string account, Adopt command, string caller, CancellationToken cancellationToken);

    /// <summary>One batch with its payouts.</summary>
    [Alias("batch")]
    Task<Answer<BatchReport>> GetBatchAsync(string account, string batch, CancellationToken cancellationToken);
}
