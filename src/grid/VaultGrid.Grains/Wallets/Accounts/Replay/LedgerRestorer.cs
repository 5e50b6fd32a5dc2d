using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>Writes replayed ledger entries to the database. Each method is one commit under the account's lock.</summary>
internal sealed class LedgerRestorer(IWalletStore store, IChainAccount onChain, AccountState state, TimeProvider time)
{
    public Task<LedgerPaymentReplay> RestorePaymentsAsync(IReadOnlyList<Payment> logged) =>
        state.ReplayAsync(async access =>
        {
            await access.LoadAsync();
            state.UnloggedHashes.ExceptWith(logged.SelectMany(payment => payment.Versions, (_, version) => version.Hash).OfType<string>());
            state.Replica.MarkSignaturesAppended(logged.Select(payment => state.FindInFlightPayment(payment.Id)).OfType<Payment>());
            var replay = new LedgerPaymentReplay(store, state, onChain);
            await replay.ApplyAsync(logged);
            return await CommitAsync(access, replay);
        });

    public Task<LedgerPaymentReplay> RestoreFinalStatesAsync(IReadOnlyList<Payment> settlements) =>
        state.ReplayAsync(async access =>
        {
            await access.LoadAsync();
            var replay = new LedgerPaymentReplay(store, state, onChain);
            await replay.ApplyFinalStatesAsync(settlements);
            return await CommitAsync(access, replay);
        });

    /// <summary>Restores a lost batch once all its payouts are back. With fewer, a repeated order would wrongly seem complete.</summary>
    public Task RestoreBatchAsync(PayoutBatch batch) =>
        state.ReplayAsync(async access =>
        {
            var stored = await store.FindBatchAsync(state.Account.Name, batch.Id, CancellationToken.None);
            if (stored?.RequestId == batch.RequestId)
                return false;
            var payments = await state.ListAsync(batch.First + batch.Count, batch.Count);
            if (payments.Count(payment => payment.Batch?.Request == batch.RequestId) != batch.Count)
                return false;
            return await access.TryCommitAsync(new(state.Account, []) { Batch = batch });
        });

    /// <summary>Restores a payment from the journal of release 0.4.0.</summary>
    /// <param name="lines">All journal lines of one payment id.</param>
    /// <param name="build">Builds the payment if the database lacks it, or has an earlier order of that id.</param>
    public Task RestoreFromLegacyJournalAsync(IReadOnlyList<PaymentNote> lines, Func<WalletAccount, Payment> build) =>
        state.TransactAsync<bool>(async () =>
        {
            var decisive = LegacyJournalPayments.HighestPrecedenceLine(lines);
            var stored = await state.FindAsync(decisive.Id);
            if (lines.All(line => stored.IsLineAlreadyApplied(line)))
                return (false, null);
            state.InvalidateRunningCommands();
            if (stored?.IsSameOrderAs(decisive) is true)
                return (true, state.ToDatabaseChange([state.TransitionPayment(stored, stored.ApplyLines(lines), isRecovery: true)]));

            // A restored payment is numbered no lower than its legacy journal records, or they would seem to be of a later order with its
            // id.
            var before = Math.Max(state.Account.Payments, lines.Max(line => line.Number) - 1);
            var restored = build(state.Account with { Payments = before }).ApplyLines(lines);
            return (true, state.ToDatabaseChange([PaymentCommitRules.WithTimestamp(restored, time)]));
        });

    private async Task<LedgerPaymentReplay> CommitAsync(AccountState.LedgerReplayHandle access, LedgerPaymentReplay replay)
    {
        if (replay.Changed.Count == 0)
            return replay;

        // A mined payment keeps its timestamp, by which account statements list it.
        List<Payment> changed =
        [
            .. replay.Changed.Select(payment => payment.Receipt is null ? PaymentCommitRules.WithTimestamp(payment, time) : payment),
        ];
        var next = state.ToDatabaseChange(changed).Account;
        if (changed.Where(payment => !payment.LostEnds.IsEmpty && !payment.HasEnded()).Min(payment => payment.Nonce) is { } reopened)
            next = next with { FinalNonces = Math.Min(next.FinalNonces, reopened) };
        var isStored = await access.TryCommitAsync(new(next, changed) { Noted = replay.ReplayedIds });
        state.InvalidateRunningCommands();
        return isStored ? replay : throw new InconsistentStateException($"The account '{state.Account.Name}' changed during a replay.");
    }
}
