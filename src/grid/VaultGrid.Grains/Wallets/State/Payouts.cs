namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Payments that belong to a batch. On an EVM chain each has a transaction of its own, an item of the batch's request. In Bitcoin the first
/// carries the one transaction, and the others mirror it.
/// </summary>
internal static class Payouts
{
    /// <summary>True where another payout has its transaction.</summary>
    public static bool IsCarried(this Payment payment) => payment.Batch?.Carrier is { } carrier && carrier != payment.Id;

    /// <summary>True where a screener has refused a transaction with words that name this payout's address.</summary>
    public static bool IsBlamedBy(this Payment payout, Screening? screening) =>
        screening?.Refuser()?.Reason.Contains(payout.To, StringComparison.OrdinalIgnoreCase) is true;

    public static Refusal NoBatch(string account, string id) =>
        new(RefusalCode.ResourceUnknown, $"the account '{account}' has no batch '{id}'");

    public static BatchReport Report(PayoutBatch batch, IEnumerable<Payment> payouts) =>
        new(batch with { Request = default, Document = default }, [.. payouts.Select(payout => payout.WithoutBytes())]);

    /// <summary>A stored batch, whatever the case of its id. A payout whose id was freed and ordered again has left it.</summary>
    public static async Task<BatchReport?> ReportAsync(IWalletStore store, string account, string id, CancellationToken cancellationToken)
    {
        if (await store.FindBatchAsync(account, id, cancellationToken) is not { } batch)
            return null;
        var newestFirst = await store.ListPaymentsAsync(account, batch.First + batch.Count, batch.Count, cancellationToken);
        return Report(batch, newestFirst.Where(payment => payment.Number >= batch.First).Reverse());
    }

    /// <summary>True where nothing of it was signed and every id was given back, so that its own id is free too.</summary>
    public static bool FreesId(this BatchReport report) => report.Payouts.All(payout => payout.FreesId);
}
