using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <content>Batches: their payouts are added in one commit, and carried ones change in their carrier's.</content>
internal sealed partial class AccountState
{
    /// <summary>A batch as it was ordered, with its request's bytes.</summary>
    public Task<PayoutBatch?> FindBatchAsync(string id) => store.FindBatchAsync(Account.Name, id, CancellationToken.None);

    /// <summary>A batch with its payouts as they stand.</summary>
    public Task<BatchReport?> ReportBatchAsync(string id) => Payouts.ReportAsync(store, Account.Name, id, CancellationToken.None);

    /// <summary>Refuses payouts if one's id is taken, in any case.</summary>
    public async Task<Refusal?> FindTakenAsync(IEnumerable<string> ids)
    {
        foreach (var id in ids)
        {
            if (await store.FindPaymentInAnyCaseAsync(Account.Name, id, CancellationToken.None) is not { } known)
                continue;
            if (known.Id != id)
                return WalletNames.Twin(id, known.Id).Of(id);
            if (!known.FreesId)
                return new Refusal(RefusalCode.WalletConflict, "the account has a payment with this id already; leave it out").Of(id);
        }

        return null;
    }

    /// <summary>Adds a batch, which is made of the ledger as it is under the lock. Where its id is taken, nothing is added.</summary>
    public Task<Refusal?> AddBatchAsync(string id, Func<Outcome<WrittenBatch>> make) =>
        _lock.TakeAsync<Refusal?>(async () =>
        {
            for (var tried = 0; tried < Tries; tried++)
            {
                await LoadAsync();
                if (await ReportBatchAsync(id) is { } known && !known.FreesId())
                    return null;
                if (!make().Is(out var made, out var refusal))
                    return refusal;
                if (await FindTakenAsync(made.Payouts.Select(payout => payout.Id)) is { } taken)
                    return taken;
                var next = made.Payouts.Aggregate(Account, With);
                if (await CommitAsync(new(next, [.. made.Payouts]) { Batch = made.Batch }))
                    return null;
            }

            throw new InconsistentStateException($"Another activation keeps changing the account '{Account.Name}'.");
        });

    // A carried payout is among the changed ones only where it is new, noted, or reopened with its carrier.
    private Payment[] WithCarried(Payment[] changed)
    {
        var carriers = changed.Where(payment => payment.Batch?.Carrier == payment.Id).ToDictionary(payment => payment.Batch!);
        if (carriers.Count == 0)
            return changed;
        var carried = changed
            .Concat(_underWay.ById.Values)
            .DistinctBy(payment => payment.Id)
            .Where(Follows)
            .OrderBy(payment => payment.Number);

        // A refused payee's id stays taken, or it would spoil the next batch too.
        return
        [
            .. changed
                .Where(payment => !Follows(payment))
                .Concat(carried.Select(payout => payout.Mirroring(carriers[payout.Batch!])))
                .Select(payout => payout.IsBlamedBy(payout.Screening) ? payout with { FreesId = false } : payout),
        ];

        bool Follows(Payment payment) => payment.IsCarried() && carriers.ContainsKey(payment.Batch!);
    }
}
