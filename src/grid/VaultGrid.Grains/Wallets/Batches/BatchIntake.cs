namespace VaultGrid.Grains.Wallets;

/// <summary>Turns the order of a new batch into stored payouts, or into a preview.</summary>
internal sealed class BatchIntake(
    AccountState state,
    StoredBatches batches,
    ReservedFunds reserved,
    PaymentBuilder writer,
    BatchWriter batchWriter,
    PaymentChecks checks,
    PaymentScreening screening,
    NonceAllocator nonces
)
{
    public async Task<Outcome<BatchReport>> PreviewAsync(OrderBatch order, CancellationToken cancellationToken)
    {
        _ = await reserved.RefreshAsync();
        var prepared = await batchWriter.PrepareAsync(order, cancellationToken);
        if (!prepared.Then(build => build()).Is(out var built, out var refusal))
            return refusal;
        if (await batches.CheckPayoutIdsUnusedAsync(built) is { } taken)
            return taken;
        if (await writer.CheckSpendingLimitsAsync(built.Payouts, callerSigns: false, order.Caller, cancellationToken) is { } exhausted)
            return exhausted;
        return Payouts.Report(built.Batch, built.Payouts.Select(payout => payout with { Detail = "a preview: nothing was ordered" }));
    }

    /// <summary>Stores a batch. All its payouts get their nonces or coins now.</summary>
    public Task<Refusal?> AddAsync(OrderBatch order, CancellationToken cancellationToken) =>
        nonces.DraftLock.TakeAsync(() => DraftAndStoreAsync(order, cancellationToken));

    private async Task<Refusal?> DraftAndStoreAsync(OrderBatch order, CancellationToken cancellationToken)
    {
        if (await reserved.RefreshAsync() is { } doubt)
            return doubt;
        var prepared = await batchWriter.PrepareAsync(order, cancellationToken);
        var payouts = order.Payouts.Take(BatchDocument.Limit).Select(payout => BatchWriter.OrderOf(order, payout));
        if (await checks.BeforeOrderAsync(writer.PayeeAndAmountOf(payouts), prepared.Refusal) is { } held)
            return held;
        if (!prepared.Is(out var build, out var refusal))
            return refusal;

        WrittenBatch? written = null;
        refusal = await batches.AddAsync(order.Id, () => nonces.BuildIfCaughtUp(build).Then(WithinLimit));
        if (refusal is not null || written is null)
            return refusal;
        return await nonces.DropIfOtherAccountHasNonceAsync(written.Payouts, written.Batch.Caller, cancellationToken);

        Outcome<WrittenBatch> WithinLimit(WrittenBatch built)
        {
            var room = state.Room;
            if (built.Payouts.Count(payout => !payout.IsCarried()) <= room)
                return written = built with { Payouts = [.. built.Payouts.Select(payout => screening.Begin(payout))] };
            return nonces.TooManyPaymentsRefusal(
                $"the account has room for {room} more payments under way; order this batch when some are in blocks, or split it"
            );
        }
    }
}
