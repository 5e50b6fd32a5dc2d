namespace VaultGrid.Client;

// Batches, and payouts whose request is their batch's.
public sealed partial class OrderVerifier
{
    /// <summary><see cref="IWallet.SendBatchAsync"/>, verified: its request must pay each payout once, and nobody else.</summary>
    public async Task<Outcome<VerifiedOrder<BatchStatus>>> SendBatchAsync(
        string account,
        BatchOrder order,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(order);
        if (!(await Wallet.SendBatchAsync(account, order, cancellationToken).ConfigureAwait(false)).Is(out var batch, out var refusal))
            return refusal;
        var verified = await CompareAsync(account, order, batch, cancellationToken).ConfigureAwait(false);
        if (verified.Refusal is not { Code: RefusalCode.GridUnverified } difference)
            return await TellApproversAsync(verified, cancellationToken).ConfigureAwait(false);
        var withdrawn = await Wallet.CancelBatchAsync(account, order.Id, Withdrawal, cancellationToken).ConfigureAwait(false);
        return WithAdvice(difference, batch.RequestId, withdrawn.Refusal is null);
    }

    /// <summary>As <see cref="VerifyAsync(PaymentStatus, CancellationToken)"/>, for a batch.</summary>
    public async Task<Outcome<VerifiedOrder<BatchStatus>>> VerifyAsync(BatchStatus batch, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(batch);
        if (!Waits(batch))
            return new VerifiedOrder<BatchStatus>(batch);
        var asked = new AskedRequest(batch.RequestId, batch.Account, $"batch '{batch.Id}'", Waits: true);
        var terms = new OrderTerms(batch.FeeCeiling, MayFillGaps: true);
        var verified = await CompareAsync(batch, asked, AsShown(batch, terms), cancellationToken).ConfigureAwait(false);
        return verified.Refusal is { Code: RefusalCode.GridUnverified } refusal
            ? WithAdvice(refusal, batch.RequestId, isWithdrawn: false)
            : verified;
    }

    /// <summary><see cref="IWallet.CancelBatchAsync"/>, verified: each new request must pay nobody.</summary>
    public async Task<Outcome<BatchStatus>> CancelBatchAsync(
        string account,
        string batch,
        ReplacementOrder order,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(order);
        var cancelled = await Wallet.CancelBatchAsync(account, batch, order, cancellationToken).ConfigureAwait(false);
        if (!cancelled.Is(out var status, out _) || order is { FreeId: true } or { GiveUp: true })
            return cancelled;
        foreach (
            var payout in status.Payouts.Where(one => one.State is PaymentStates.Signed or PaymentStates.Sent).DistinctBy(one => one.Hash)
        )
        {
            if (
                !(await Wallet.GetPaymentAsync(account, payout.Id, cancellationToken).ConfigureAwait(false)).Is(
                    out var payment,
                    out var refusal
                )
            )
                return NotCompared($"payment '{payout.Id}'", refusal);
            var verified = await VerifyReplacementAsync(
                    account,
                    payout.Id,
                    payment,
                    order.FeeCeiling ?? payment.FeeCeiling,
                    cancels: true,
                    cancellationToken
                )
                .ConfigureAwait(false);
            if (verified.Refusal is { } difference)
                return difference;
        }

        return cancelled;
    }

    private static bool Waits(BatchStatus batch) =>
        batch.State == BatchStates.Unsigned || batch.Payouts.Any(payout => payout.State == PaymentStates.Unsigned);

    private static Func<RequestComparison, SignRequest, ReadOnlyMemory<byte>, string?> AsShown(BatchStatus batch, OrderTerms terms) =>
        (comparison, sign, document) =>
            comparison.OfBatch(
                sign,
                document,
                [.. batch.Payouts.Select(one => (one.Id, one.Nonce, TransferOf(one.To, one.Amount, one.Asset, batch, comparison)))],
                terms,
                isWhole: false
            );

    private static OrderedTransfer TransferOf(string to, string amount, string? asset, BatchStatus batch, RequestComparison comparison) =>
        new(to, amount, OrderedTransfer.TokenOf(asset, batch.Coin, comparison.Tokens), ReadOnlyMemory<byte>.Empty);

    private async Task<Outcome<VerifiedOrder<BatchStatus>>> CompareAsync(
        string account,
        BatchOrder order,
        BatchStatus batch,
        CancellationToken cancellationToken
    )
    {
        var (what, waits) = ($"batch '{order.Id}'", Waits(batch));
        var ordered = order.Payouts.ToLookup(payout => payout.Id, StringComparer.Ordinal);
        var shown = batch.Payouts.ToLookup(payout => payout.Id, StringComparer.Ordinal);
        if (batch.Account != account || batch.Id != order.Id || shown.Count < batch.Payouts.Count)
            return Differs(what, "the grid answered for another batch");
        foreach (var payout in batch.Payouts)
        {
            var difference = ordered[payout.Id].FirstOrDefault() is { } one
                ? RequestComparison.OfAnswer(one.To, one.Amount, payout.To, payout.Amount)
                : "the order has none of this id";
            if (difference is not null)
                return Differs(what, $"payout '{payout.Id}': {difference}");
        }

        var terms = new OrderTerms(waits ? order.FeeCeiling ?? batch.FeeCeiling : null, !waits || order.FillGaps is true);
        return await CompareAsync(batch, new AskedRequest(batch.RequestId, account, what, waits), Compare, cancellationToken)
            .ConfigureAwait(false);

        string? Compare(RequestComparison comparison, SignRequest sign, ReadOnlyMemory<byte> document)
        {
            var payouts = new List<(string, long?, OrderedTransfer)>();
            foreach (var one in order.Payouts)
            {
                // One whose id was freed and ordered again has left the answer, and is still in the request.
                var answered = shown[one.Id].FirstOrDefault();
                var to = OrderedTransfer.PlaceOf(one.To) is null ? answered?.To ?? comparison.AddressOf(one.To) ?? one.To : one.To;
                if (comparison.OfName(one.To, to) is { } unnamed)
                    return $"payout '{one.Id}': {unnamed}";
                payouts.Add((one.Id, answered?.Nonce, TransferOf(to, one.Amount, one.Asset, batch, comparison)));
            }

            return comparison.OfBatch(sign, document, payouts, terms, isWhole: true);
        }
    }

    // A payout's request pays the whole batch: the first on any chain, and in Bitcoin also that of a speed-up.
    private async Task<Outcome<VerifiedOrder<PaymentStatus>>> ComparePayoutAsync(
        PaymentStatus payout,
        AskedRequest asked,
        OrderTerms terms,
        CancellationToken cancellationToken
    )
    {
        if (
            !(await Wallet.GetBatchAsync(asked.Account, payout.Batch!, cancellationToken).ConfigureAwait(false)).Is(
                out var batch,
                out var refusal
            )
        )
            return NotCompared(asked.What, refusal);
        if (!batch.Payouts.Any(one => (one.Id, one.To, one.Amount, one.Asset) == (payout.Id, payout.To, payout.Amount, payout.Asset)))
            return Differs(asked.What, $"batch '{payout.Batch}' has no such payout");

        // The payouts of one transaction show its ceiling once, with the first.
        terms = new OrderTerms(payout.Nonce is null && terms.FeeCeiling != "0" ? terms.FeeCeiling : batch.FeeCeiling, terms.MayFillGaps);
        var compare = Cancels(payout)
            ? (comparison, sign, document) => comparison.OfRequest(sign, document, [], terms)
            : AsShown(batch, terms);
        return await CompareAsync(payout, asked, compare, cancellationToken).ConfigureAwait(false);
    }
}
