namespace VaultGrid.Grains.Wallets;

/// <content>The commands on batches.</content>
internal sealed partial class AccountDesk
{
    public async Task<Outcome<BatchReport>> PreviewBatchAsync(OrderBatch order, CancellationToken cancellationToken)
    {
        await CatchUpAsync();
        if (!(await _writer.PrepareBatchAsync(order, cancellationToken)).Then(make => make()).Is(out var made, out var refusal))
            return refusal;
        if (await _ledger.FindTakenAsync(made.Payouts.Select(payout => payout.Id)) is { } taken)
            return taken;
        if (await _writer.CheckTotalsAsync(made.Payouts, callerSigns: false, order.Caller, cancellationToken) is { } full)
            return full;
        return Payouts.Report(made.Batch, made.Payouts.Select(payout => payout with { Detail = "a preview: nothing was ordered" }));
    }

    public async Task<Outcome<BatchReport>> OrderBatchAsync(OrderBatch order, CancellationToken cancellationToken)
    {
        // Whoever repeats an order after a change of policy needs a new request, and not the old one until the next round.
        if (_ledger.UnderWay.Any(waiting => waiting.Batch?.Id == order.Id && waiting.NeedsRequest()))
            await CheckKeyAsync(cancellationToken);

        var report = await _ledger.ReportBatchAsync(order.Id);
        if (report is null || report.FreesId())
        {
            var refusal = await _drafts.TakeAsync(() => AddBatchAsync(order, cancellationToken));

            // What a repetition lacks may be just what its first try has taken meanwhile.
            report = await _ledger.ReportBatchAsync(order.Id);
            if (refusal is not null && (report is null || report.FreesId()))
                return refusal;
            report = report.StillStored();
        }

        if (report.Batch.Id != order.Id)
            return WalletNames.Twin(order.Id, report.Batch.Id);
        if (report.Batch.Order != PaymentWriter.HashOf(order))
            return new Refusal(
                RefusalCode.WalletConflict,
                $"'{order.Id}' is another batch, of {report.Batch.Count} payouts; order only what that one doesn't pay, under a new id"
            );

        await ScreenAsync([.. Carrying(report.Batch)], cancellationToken);
        if (Carrying(report.Batch).FirstOrDefault(payout => payout.NeedsRequest()) is not { } unsigned)
            return report;
        if (!unsigned.NeedsBatch())
            await GoOnAsync(unsigned, isNews: false, cancellationToken);
        else if (await _batches.FileAsync(order.Id, cancellationToken) is { } unfiled && unfiled.Code.IsRetriable())
            return unfiled;
        return report;
    }

    /// <summary>Cancels each payout that is in no block, the last first, so that none waits behind a gap.</summary>
    public async Task<Outcome<BatchReport>> CancelBatchAsync(ReplacePayment command, CancellationToken cancellationToken)
    {
        if (await _ledger.FindBatchAsync(command.Id) is not { } batch || batch.Id != command.Id)
            return Payouts.NoBatch(_ledger.Account.Name, command.Id);

        Refusal? first = null;
        var open = Carrying(batch).Where(payout => payout.Receipt is null).OrderByDescending(payout => payout.Number).ToList();
        foreach (var some in open.Chunk(WalletLimits.Questions))
        {
            var refusals = await Task.WhenAll(some.Select(CancelAsync));
            first ??= refusals.FirstOrDefault(refusal => refusal is not null);
        }

        await _batches.AdvanceAsync(cancellationToken);
        return first is null ? (await _ledger.ReportBatchAsync(batch.Id)).StillStored() : first;

        async Task<Refusal?> CancelAsync(Payment payout) =>
            (await ReplaceAsync(payout, command with { Id = payout.Id }, cancellationToken)).Refusal?.Of(payout.Id);
    }

    // One transaction can't be sped up or cancelled in part.
    private async Task<Outcome<Payment>> ReplaceSharedAsync(Payment payout, ReplacePayment command, CancellationToken cancellationToken)
    {
        if (command.Cancels)
            return new Refusal(
                RefusalCode.WalletConflict,
                $"the payouts of batch '{payout.Batch!.Id}' are one transaction: cancel the batch, and order the others anew"
            );
        if (_ledger.UnderWay.FirstOrDefault(payment => payment.Batch == payout.Batch) is not { } carrier)
            return new Refusal(RefusalCode.WalletConflict, WhyNotReplaced(payout) ?? "its batch has just ended");
        if ((await ReplaceAsync(carrier, command with { Id = carrier.Id }, cancellationToken)).Refusal is { } refusal)
            return refusal;
        return await _ledger.GetAsync(payout.Id);
    }

    // The batch's payouts under way that have a transaction of their own.
    private IEnumerable<Payment> Carrying(PayoutBatch batch) =>
        _ledger.UnderWay.Where(payment => payment.Batch?.Request == batch.RequestId);

    private async Task<Refusal?> AddBatchAsync(OrderBatch order, CancellationToken cancellationToken)
    {
        if (await CatchUpAsync() is { } doubt && !_chain.RemembersSpends)
            return doubt;
        var prepared = await _writer.PrepareBatchAsync(order, cancellationToken);
        var payouts = order.Payouts.Take(BatchDocument.Limit).Select(payout => PaymentWriter.OrderOf(order, payout));
        if (await _strangerGate.HoldNewAsync(_writer.Ordered(payouts), prepared.Refusal) is { } held)
            return held;
        if (!prepared.Is(out var make, out var refusal))
            return refusal;

        WrittenBatch? written = null;
        refusal = await _ledger.AddBatchAsync(order.Id, () => _ledger.WhyNoPlace() ?? make().Then(WithinLimit));
        return refusal ?? (written is null ? null : await YieldToSiblingsAsync(written, cancellationToken));

        Outcome<WrittenBatch> WithinLimit(WrittenBatch made)
        {
            var room = _ledger.Room;
            if (made.Payouts.Count(payout => !payout.IsCarried()) <= room)
                return written = made with { Payouts = [.. made.Payouts.Select(payout => _screening.Begin(payout))] };
            return new Refusal(
                LimitCode,
                $"the account has room for {room} more payments under way; order this batch when some are in blocks, or split it"
            );
        }
    }

    private async Task<Refusal?> YieldToSiblingsAsync(WrittenBatch written, CancellationToken cancellationToken)
    {
        if (!_ledger.Siblings.Exist || written.Payouts[0].Nonce is null)
            return null;
        await _ledger.Siblings.RefreshAsync();
        var held = _ledger.Siblings.Holding(written.Batch.Caller).Select(other => other.Nonce).ToHashSet();
        if (!written.Payouts.Any(payout => held.Contains(payout.Nonce)))
            return null;

        const string Why = "another account of this address has just taken one of the batch's nonces; the order may be repeated";
        foreach (var payout in written.Payouts)
            await _signing.WithdrawAsync(payout, Why, freesId: true, cancellationToken);
        return new Refusal(RefusalCode.GridUnavailable, Why);
    }
}
