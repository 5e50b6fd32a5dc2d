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

    /// <summary>A payment. That there is none, or that it was dropped, is told only on the word of a majority.</summary>
    [Alias("payment")]
    Task<Answer<Payment>> GetPaymentAsync(string id, CancellationToken cancellationToken);

    /// <summary>The same for a batch.</summary>
    [Alias("batch")]
    Task<Answer<BatchReport>> GetBatchAsync(string id, CancellationToken cancellationToken);

    /// <summary>Takes the key or the fingerprint with which it was opened again.</summary>
    [Alias("revise")]
    Task<Answer<WalletAccount>> ReviseAsync(WalletAccount origin, CancellationToken cancellationToken);

    /// <summary>Reads its ledger, unless it has since its row last went back or was loaded.</summary>
    [Alias("catch-up")]
    Task<Answer<Nothing>> CatchUpAsync(CancellationToken cancellationToken);

    /// <summary>The same, but it waits only for a moment. Tells whether the account waits or refills, and nothing of its holders.</summary>
    [Alias("glance")]
    Task<LedgerReport> GlanceAsync(CancellationToken cancellationToken);

    /// <summary>Reads a majority of its ledger's holders now, takes in what the database lacks, and has its drops noted.</summary>
    [Alias("confirm")]
    Task<Answer<Nothing>> ConfirmAsync(CancellationToken cancellationToken);

    /// <summary>Makes notes about its deposit addresses firm. What they say is stored already.</summary>
    [Alias("note")]
    Task<Answer<Nothing>> NoteAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken);

    /// <summary>Makes its payments what firm notes say, and counts those that were otherwise.</summary>
    [Alias("take-back")]
    Task<Answer<RecoveredAccountReport>> TakeBackAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken);

    /// <summary>Brings the database and its ledger's holders up to date, and hands the ledger over. Long work goes on afterwards.</summary>
    [Alias("tend")]
    Task<Answer<Nothing>> TendLedgerAsync(bool acceptsLacks, CancellationToken cancellationToken);

    /// <summary>A repair has told what came back, so the next one doesn't.</summary>
    [Alias("acknowledge")]
    Task AcknowledgeRefillAsync(CancellationToken cancellationToken);

    /// <summary>Goes on with its payments; with the named one at once.</summary>
    [Alias("wake")]
    Task WakeAsync(string? payment, CancellationToken cancellationToken);

    /// <summary>Goes on with its payments, and reloads the account unless it has the version that the caller found stored.</summary>
    [Alias("resume")]
    Task ResumeAsync(long storedVersion, CancellationToken cancellationToken);

    /// <summary>
    /// Its payments that have not ended, from memory and without bytes; of those that only wait for finality, just the first. Empty
    /// unless it has the version that the caller found stored.
    /// </summary>
    [Alias("waiting")]
    Task<ImmutableArray<Payment>> ListWaitingAsync(long storedVersion, CancellationToken cancellationToken);

    /// <summary>Searches its chain, and lists the strangers that nobody has explained.</summary>
    [Alias("strangers")]
    Task<Answer<WalletPage<StrangerReport>>> ListStrangersAsync(string? after, int limit, CancellationToken cancellationToken);

    /// <summary>Takes a person's word on a stranger.</summary>
    [Alias("adopt")]
    Task<Answer<WalletAccount>> AdoptAsync(Adopt command, string caller, CancellationToken cancellationToken);

    /// <summary>Switches its chain rule off or on.</summary>
    [Alias("used-elsewhere")]
    Task<Answer<WalletAccount>> SetUsedElsewhereAsync(bool isUsedElsewhere, CancellationToken cancellationToken);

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
