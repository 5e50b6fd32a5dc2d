namespace VaultGrid.Grains.Wallets;

/// <summary>Takes the commands on an account's batches of payouts.</summary>
internal sealed class PayoutBatchCommands(
    AccountState state,
    StoredBatches batches,
    BatchIntake intake,
    BatchSigning signing,
    PolicyWatch policy,
    PaymentScreeningVerdicts verdicts,
    PaymentPipeline pipeline,
    PaymentReplacer replacer,
    PaymentStopper stopper
)
{
    public async Task<Outcome<BatchReport>> GetAsync(string id) =>
        await batches.GetStatusAsync(id) is { } found && found.Batch.Id == id ? found : Payouts.NoBatch(state.Account.Name, id);

    /// <summary>Stores a batch and files its signing request. Idempotent by the batch's id.</summary>
    public async Task<Outcome<BatchReport>> OrderAsync(OrderBatch order, CancellationToken cancellationToken)
    {
        // A batch that is repeated after a change of policy needs a new signing request at once, and not at a later poll.
        if (state.UnderWay.Any(waiting => waiting.Batch?.Id == order.Id && waiting.NeedsRequest()))
            await policy.ApplyChangesAsync(cancellationToken);

        var report = await batches.GetStatusAsync(order.Id);
        if (report is null || report.FreesId())
        {
            var refusal = await intake.AddAsync(order, cancellationToken);

            // A retried order can fail for lack of the funds that its first attempt reserved, so look the id up again.
            report = await batches.GetStatusAsync(order.Id);
            if (refusal is not null && (report is null || report.FreesId()))
                return refusal;
            report = report.StillStored();
        }

        if (report.Batch.Id != order.Id)
            return WalletNames.Twin(order.Id, report.Batch.Id);
        if (report.Batch.Order != BatchWriter.HashOf(order))
            return new Refusal(
                RefusalCode.WalletConflict,
                $"'{order.Id}' is another batch, of {report.Batch.Count} payouts; order only what that one doesn't pay, under a new id"
            );

        await verdicts.ApplyAsync([.. UnfinishedPayouts(report.Batch)], cancellationToken);
        if (UnfinishedPayouts(report.Batch).FirstOrDefault(payout => payout.NeedsRequest()) is not { } unsigned)
            return report;
        if (!unsigned.NeedsBatch())
        {
            await pipeline.SignAndSendAsync(unsigned, skipsBackoff: false, cancellationToken);
            return report;
        }

        var filingFailure = await signing.FileAsync(order.Id, cancellationToken);
        return filingFailure?.Code.IsRetriable() is true ? filingFailure : report;
    }

    /// <summary>Cancels each unmined payout, the last first, so that none waits behind a nonce gap.</summary>
    public async Task<Outcome<BatchReport>> CancelAsync(ReplacePayment command, CancellationToken cancellationToken)
    {
        if (await batches.FindAsync(command.Id) is not { } batch || batch.Id != command.Id)
            return Payouts.NoBatch(state.Account.Name, command.Id);

        Refusal? first = null;
        var unmined = UnfinishedPayouts(batch).Where(payout => payout.Receipt is null).OrderByDescending(payout => payout.Number).ToList();
        foreach (var some in unmined.Chunk(WalletLimits.Questions))
        {
            var refusals = await Task.WhenAll(some.Select(CancelPayoutAsync));
            first ??= refusals.FirstOrDefault(refusal => refusal is not null);
        }

        await signing.AdvanceAsync(cancellationToken);
        if (first is not null)
            return first;
        return (await batches.GetStatusAsync(batch.Id)).StillStored();

        async Task<Refusal?> CancelPayoutAsync(Payment payout)
        {
            var cancelled = command.Stops
                ? await stopper.StopAsync(payout.Id, command.Caller, cancellationToken)
                : await replacer.ReplaceAsync(payout, command with { Id = payout.Id }, cancellationToken);
            return cancelled.Refusal?.ForPayout(payout.Id);
        }
    }

    // Lists one payout for each transaction, so only the first payout of a Bitcoin batch.
    private IEnumerable<Payment> UnfinishedPayouts(PayoutBatch batch) =>
        state.UnderWay.Where(payment => payment.Batch?.Request == batch.RequestId);
}
