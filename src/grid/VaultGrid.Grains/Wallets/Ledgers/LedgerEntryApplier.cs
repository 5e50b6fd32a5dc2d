namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Applies committed ledger entries to an account, its deposit addresses, and the internal accounts that sweep them. Idempotent.
/// </summary>
internal sealed class LedgerEntryApplier(
    IGrainFactory grains,
    IDepositReplay deposits,
    AccountState row,
    LedgerEntryApplier.ReplayPayments replayPayments,
    TimeProvider time
)
{
    /// <summary>Applies the ledger entries about the account's own payments, and counts the payments that the database had lost.</summary>
    public delegate Task<Outcome<RecoveredAccountReport>> ReplayPayments(
        ImmutableArray<WalletNote> entries,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Applies ledger entries to the database, such that no rollback can undo them yet keep the applied index. Null on success.
    /// </summary>
    public async Task<Refusal?> ApplyAsync(IEnumerable<WalletNote> entries, LedgerReplica replica, bool acceptsLoss)
    {
        var isSavedWithRow = entries
            .Where(entry => entry is not (TermNote or SeededNote))
            .ToLookup(entry => LedgerEntryValidator.IsAtomicWithAccountRow(entry, row.Account));
        if (isSavedWithRow[true].Any())
        {
            var restored = await replayPayments([.. isSavedWithRow[true]], CancellationToken.None);
            if (AddToRestoredCount(restored, replica) is { } paymentFailure)
                return paymentFailure;
        }

        if (isSavedWithRow[false].Any())
        {
            if (await ApplyToDepositRowsAsync([.. isSavedWithRow[false]], replica, acceptsLoss) is { } depositFailure)
                return depositFailure;
        }

        return row.IsCurrentReplica(replica) ? null : LedgerRefusals.Stale;
    }

    /// <summary>
    /// Ends a replay: updates derivation paths after a key change, starts the rescan for restored addresses, and clears the alarm.
    /// </summary>
    public async Task<Refusal?> FinishReplayAsync(LedgerReplica replica)
    {
        // Runs twice, before and after saving the account's row: a database rollback is detected only on that row, not on the deposit
        // tables.
        if (replica.State is { IsMoving: true } or { RescanFrom: not null })
        {
            if (await UpdateAddressPathsAndRescanAsync(replica) is { } firstFailure)
                return firstFailure;
            if (!await row.SaveReplicaAsync(replica))
                return LedgerRefusals.Stale;
            if (await UpdateAddressPathsAndRescanAsync(replica) is { } secondFailure)
                return secondFailure;
        }

        // The data-loss alarm is saved as raised before it is cleared, so that subscribers get both events, in order.
        if (HasAlarm(replica.State) && !HasAlarm(row.Account.Ledger))
            await row.SaveReplicaAsync(replica);
        var hadAlarm = HasAlarm(replica.State);
        replica.FinishReplay();
        if (hadAlarm || row.Account.Ledger is { IsBehind: true } or { IsMoving: true } or { RescanFrom: not null })
            await row.SaveReplicaAsync(replica);
        return null;

        static bool HasAlarm(LedgerState? state) => state?.Refilled is { IsComplete: false };
    }

    private async Task<Refusal?> UpdateAddressPathsAndRescanAsync(LedgerReplica replica)
    {
        if (replica.State.IsMoving)
            await deposits.UpdateDerivationPathsAsync();
        if (replica.State.RescanFrom is not { } block)
            return null;
        var refusal = await deposits.RescanAsync(block);
        return refusal is null ? null : LedgerRefusals.AddressesNotRestored(row.Account.Name, refusal);
    }

    // The deposit tables are written in transactions of their own, which a rollback could undo without touching the account's database row.
    // So the pass repeats until it finds nothing missing after a save of the account's database row.
    private async Task<Refusal?> ApplyToDepositRowsAsync(List<WalletNote> entries, LedgerReplica replica, bool acceptsLoss)
    {
        while (true)
        {
            if (!await row.SaveReplicaAsync(replica))
                return LedgerRefusals.Stale;
            var countBefore = replica.State.Refilled;
            var decisions = await deposits.FindLostDecisionsAsync(entries);
            var refusal = await RestoreDepositRowsAsync(entries, decisions, replica);
            if (refusal is not null && (refusal.Code.IsRetriable() || !acceptsLoss))
                return LedgerRefusals.AddressesNotRestored(row.Account.Name, refusal);
            var hasRestoredDecisions = decisions.Count > 0 && refusal is null;
            if (hasRestoredDecisions)
                replica.MarkDatabaseWentBack(row.Account.Name, time.GetUtcNow());
            if (replica.State.Refilled == countBefore && !hasRestoredDecisions)
                return null;
        }
    }

    private async Task<Refusal?> RestoreDepositRowsAsync(List<WalletNote> entries, List<Movement> decisions, LedgerReplica replica)
    {
        if (await RestoreAddressesAsync([.. entries.OfType<AddressNote>()], replica) is { } addressFailure)
            return addressFailure;
        if (await RestoreSweepsAsync(entries, replica) is { } sweepFailure)
            return sweepFailure;
        return await deposits.RestoreDecisionsAsync(decisions);
    }

    private async Task<Refusal?> RestoreAddressesAsync(List<AddressNote> entries, LedgerReplica replica)
    {
        await deposits.MarkAddressesInLedgerAsync(entries);
        if (await deposits.FirstUnwatchedBlockAsync(entries) is { } block)
            replica.ScheduleDepositRescan(block);
        var missing = await deposits.FindLostAddressesAsync(entries);
        if (missing.Count == 0)
            return null;
        if (!await row.SaveReplicaAsync(replica))
            return LedgerRefusals.Stale;
        var added = await deposits.RestoreAddressesAsync(missing);
        return AddToRestoredCount(
            added.Then<RecoveredAccountReport>(count => new RecoveredAccountReport(row.Account.Name, 0, 0, count)),
            replica
        );
    }

    private async Task<Refusal?> RestoreSweepsAsync(List<WalletNote> entries, LedgerReplica replica)
    {
        foreach (var ofAccount in entries.GroupBy(entry => entry.Account))
        {
            if (WalletNames.AsDepositAddress(ofAccount.Key) is not var (parent, index) || parent != row.Account.Name)
                continue;
            if (await deposits.ReopenSweepAccountAsync(index) is { } openFailure)
                return openFailure;
            var restored = await grains.Account(ofAccount.Key).TakeBackAsync([.. ofAccount], CancellationToken.None);
            if (AddToRestoredCount(restored.ToOutcome(), replica) is { } replayFailure)
                return replayFailure;
        }

        return null;
    }

    private Refusal? AddToRestoredCount(Outcome<RecoveredAccountReport> outcome, LedgerReplica replica)
    {
        if (!outcome.Is(out var restored, out var refusal))
            return refusal;
        if (restored is not { Sent: 0, Dropped: 0, Addresses: 0 })
            replica.AddRestoredRecordCount(restored with { Name = row.Account.Name }, time.GetUtcNow());
        return null;
    }
}
