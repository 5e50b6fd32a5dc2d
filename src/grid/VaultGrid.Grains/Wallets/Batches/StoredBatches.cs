namespace VaultGrid.Grains.Wallets;

/// <summary>Reads and adds an account's batches in the database.</summary>
internal sealed class StoredBatches(IWalletStore store, AccountState state)
{
    /// <summary>Finds a batch as it was ordered, with the bytes of its signing request.</summary>
    public Task<PayoutBatch?> FindAsync(string id) => store.FindBatchAsync(state.Account.Name, id, CancellationToken.None);

    /// <summary>Finds a batch with the current state of its payouts.</summary>
    public Task<BatchReport?> GetStatusAsync(string id) => Payouts.ReportAsync(store, state.Account.Name, id, CancellationToken.None);

    /// <summary>Refuses a batch if the id of one of its payouts is taken, ignoring letter case.</summary>
    public async Task<Refusal?> CheckPayoutIdsUnusedAsync(WrittenBatch batch)
    {
        foreach (var id in batch.Payouts.Select(payout => payout.Id))
        {
            if (await store.FindPaymentInAnyCaseAsync(state.Account.Name, id, CancellationToken.None) is not { } known)
                continue;
            if (known.Id != id)
                return WalletNames.Twin(id, known.Id).ForPayout(id);
            if (!known.FreesId)
                return new Refusal(RefusalCode.WalletConflict, "the account has a payment with this id already; leave it out").ForPayout(
                    id
                );
        }

        return null;
    }

    /// <summary>
    /// Builds a batch under the account's lock, and stores all its payouts in one commit. Does nothing if its id is taken.
    /// </summary>
    public Task<Refusal?> AddAsync(string id, Func<Outcome<WrittenBatch>> build) =>
        state.TransactAsync<Refusal?>(async () =>
        {
            if (await GetStatusAsync(id) is { } known && !known.FreesId())
                return (null, null);
            if (!build().Is(out var built, out var refusal))
                return (refusal, null);
            if (await CheckPayoutIdsUnusedAsync(built) is { } taken)
                return (taken, null);
            return (null, state.ToDatabaseChange(built.Payouts) with { Batch = built.Batch });
        });
}
