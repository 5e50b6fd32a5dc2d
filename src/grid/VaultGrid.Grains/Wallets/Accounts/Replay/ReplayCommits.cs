using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

/// <summary>Writes replayed ledger entries to the database. Each method is one commit under the account's lock.</summary>
internal sealed class ReplayCommits(IWalletStore store, IChainAccount onChain, AccountState state, TimeProvider time)
{
    public Task<PaymentReplay> RestorePaymentsAsync(IReadOnlyList<Payment> logged) =>
        state.ReplayAsync(async access =>
        {
            await access.LoadAsync();
            state.UnloggedHashes.ExceptWith(logged.SelectMany(payment => payment.Versions, (_, version) => version.Hash).OfType<string>());
            state.Replica.MarkSignaturesAppended(logged.Select(payment => state.FindUnderWay(payment.Id)).OfType<Payment>());
            var replay = new PaymentReplay(store, state, onChain);
            await replay.ApplyAsync(logged);
            return await CommitAsync(access, replay);
        });

    public Task<PaymentReplay> RestoreFinalStatesAsync(IReadOnlyList<Payment> settlements) =>
        state.ReplayAsync(async access =>
        {
            await access.LoadAsync();
            var replay = new PaymentReplay(store, state, onChain);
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
    public Task RestoreFromJournalAsync(IReadOnlyList<PaymentNote> lines, Func<WalletAccount, Payment> build) =>
        state.TransactAsync<bool>(async () =>
        {
            var decisive = JournalPayments.Decisive(lines);
            var stored = await state.FindAsync(decisive.Id);
            if (lines.All(line => stored.Knows(line)))
                return (false, null);
            state.AdvanceGeneration();
            if (stored?.IsOrderOf(decisive) is true)
                return (true, state.ChangeOf([state.Transition(stored, stored.After(lines), isRecovery: true)]));

            // The payment's sequence number must not be below one in the legacy journal, whose record would then seem to be of a later
            // order.
            var before = Math.Max(state.Account.Payments, lines.Max(line => line.Number) - 1);
            var restored = build(state.Account with { Payments = before }).After(lines);
            return (true, state.ChangeOf([CommitRules.Stamped(restored, time)]));
        });

    private async Task<PaymentReplay> CommitAsync(AccountState.ReplayAccess access, PaymentReplay replay)
    {
        if (replay.Changed.Count == 0)
            return replay;

        // A mined payment keeps its timestamp, by which account statements list it.
        List<Payment> changed =
        [
            .. replay.Changed.Select(payment => payment.Receipt is null ? CommitRules.Stamped(payment, time) : payment),
        ];
        var next = state.ChangeOf(changed).Account;
        if (changed.Where(payment => !payment.LostEnds.IsEmpty && !payment.HasEnded()).Min(payment => payment.Nonce) is { } reopened)
            next = next with { FinalNonces = Math.Min(next.FinalNonces, reopened) };
        var isStored = await access.TryCommitAsync(new(next, changed) { Noted = replay.ReplayedIds });
        state.AdvanceGeneration();
        return isStored ? replay : throw new InconsistentStateException($"The account '{state.Account.Name}' changed during a replay.");
    }
}
