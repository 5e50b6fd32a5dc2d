namespace VaultGrid.Grains;

/// <summary>
/// One account of the wallet (key: its name): keeps order among its payments and brings each to its end. Every command may be repeated.
/// </summary>
[Alias("vg.wallet.v1")]
public interface IWalletAccountGrain : IGrainWithStringKey
{
    /// <summary>What it holds.</summary>
    [Alias("balances")]
    Task<Answer<WalletPage<BalanceReport>>> GetBalancesAsync(CancellationToken cancellationToken);

    /// <summary>Builds a payment and keeps nothing.</summary>
    [Alias("preview")]
    Task<Answer<Payment>> PreviewAsync(OrderPayment order, CancellationToken cancellationToken);

    /// <summary>Builds a payment, stores it and files its request.</summary>
    [Alias("order")]
    Task<Answer<Payment>> OrderAsync(OrderPayment order, CancellationToken cancellationToken);

    /// <summary>Checks and stores a signed transaction, and sends it in its turn.</summary>
    [Alias("signature")]
    Task<Answer<Payment>> SubmitAsync(SubmitSignature command, CancellationToken cancellationToken);

    /// <summary>Speeds a payment up, or cancels it.</summary>
    [Alias("replace")]
    Task<Answer<Payment>> ReplaceAsync(ReplacePayment command, CancellationToken cancellationToken);

    /// <summary>Compares its final payments with the chain, sends lost ones again, and ends the alarm once none is missing.</summary>
    [Alias("repair")]
    Task<Answer<WalletAccount>> RepairAsync(CancellationToken cancellationToken);

    /// <summary>Takes back payments that its database has forgotten. Each id comes with all its notes, the oldest first.</summary>
    [Alias("recover")]
    Task<Answer<Nothing>> RecoverAsync(ImmutableArray<PaymentNote> notes, CancellationToken cancellationToken);

    /// <summary>Refuses where the chain shows a use of its key that none of its payments explains, and says which.</summary>
    [Alias("explain")]
    Task<Answer<Nothing>> ExplainChainAsync(CancellationToken cancellationToken);

    /// <summary>Goes on with its payments; with the named one at once.</summary>
    [Alias("wake")]
    Task WakeAsync(string? payment, CancellationToken cancellationToken);

    /// <summary>Builds a batch and keeps nothing.</summary>
    [Alias("batch-preview")]
    Task<Answer<BatchReport>> PreviewBatchAsync(OrderBatch order, CancellationToken cancellationToken);

    /// <summary>Builds a batch, stores it with its payouts and files its request.</summary>
    [Alias("batch-order")]
    Task<Answer<BatchReport>> OrderBatchAsync(OrderBatch order, CancellationToken cancellationToken);

    /// <summary>Cancels each payout that is in no block. The command has the id of the batch.</summary>
    [Alias("batch-cancel")]
    Task<Answer<BatchReport>> CancelBatchAsync(ReplacePayment command, CancellationToken cancellationToken);
}
