namespace VaultGrid.Grains.Wallets;

/// <summary>Builds the ledger entries for an account's payments.</summary>
internal sealed class PayoutEntries(IWalletStore store)
{
    // Caches the last batch: its row is large, and its payouts are logged one after another.
    private PayoutBatch? _batch;

    /// <param name="payments">A payment, or all that share a transaction.</param>
    /// <param name="hash">The transaction that is to be sent; null for payments that have ended, which need no bytes.</param>
    public async ValueTask<WalletNote> OfAsync(IReadOnlyList<Payment> payments, string? hash = null) =>
        new PayoutNote
        {
            Account = payments[0].Account,
            Payments = [.. payments.Select(payment => hash is null ? payment.WithoutBytes() : payment.WithOnlySentTransaction(hash))],
            Batch = await BatchOfAsync(payments[0]),
        };

    private async ValueTask<PayoutBatch?> BatchOfAsync(Payment payment)
    {
        if (payment.Batch is not { } place)
            return null;
        if (
            _batch?.RequestId != place.Request
            && await store.FindBatchAsync(payment.Account, place.Id, CancellationToken.None) is { } stored
        )
            _batch = stored with { Request = default, Document = default };
        return _batch?.RequestId == place.Request ? _batch : null;
    }
}
