namespace VaultGrid.Grains.Wallets;

/// <summary>Checks ledger entries before they are appended, against a database that has applied the whole log.</summary>
internal sealed class LedgerEntryValidator(IWalletStore store, IDepositReplay deposits, AccountState row)
{
    /// <summary>
    /// True if the ledger entry's effect is written in one transaction with the account's database row, so that both roll back together.
    /// </summary>
    public static bool IsAtomicWithAccountRow(WalletNote entry, WalletAccount account) =>
        entry is not (AddressNote or FreezeNote) && entry.Account == account.Name;

    /// <summary>True if the database still has the changes that the entries describe, and the replica is still current.</summary>
    public async Task<bool> MatchDatabaseAsync(List<WalletNote> entries, LedgerReplica replica)
    {
        var areSavedWithRow = entries.TrueForAll(entry => IsAtomicWithAccountRow(entry, row.Account));
        if (!areSavedWithRow)
        {
            // After this save, a rollback that loses deposit addresses, sweeps or freezes also changes the account's database row, and so
            // is noticed.
            if (!await row.SaveReplicaAsync(replica))
                return false;
        }

        var payments = entries.OfType<PayoutNote>().SelectMany(entry => entry.Payments).ToList();
        foreach (var logged in payments)
        {
            if (!(await FindStoredPaymentAsync(logged)).PaymentMatchesEntry(logged))
                return false;
        }

        var addresses = entries.OfType<AddressNote>().ToList();
        var issued = await deposits.FindAddressesAsync(addresses.Select(entry => entry.Reference));
        if (addresses.ExceptBy(issued.Select(AssignmentOf), AssignmentOf).Any())
            return false;

        if ((await deposits.FindLostDecisionsAsync(entries)).Count > 0)
            return false;

        // The database reads above count only if the database was not rolled back meanwhile.
        if (!areSavedWithRow || !payments.TrueForAll(row.IsPaymentInFlight))
            await row.RefreshAsync();
        return row.IsCurrentReplica(replica);

        static (string, uint) AssignmentOf(AddressNote entry) => (entry.Reference, entry.Index);
    }

    /// <summary>
    /// Keeps the recovered entries that contradict no stored payment. They come from a log branch that a forced recovery from quorum loss
    /// cut off, or from the legacy journal of release 0.4.0.
    /// </summary>
    public async Task<List<WalletNote>> WithoutConflictsAsync(List<WalletNote> entries)
    {
        var kept = entries.FindAll(entry => entry is not (TermNote or SeededNote) && !entry.IsCheckpoint());
        foreach (var entry in entries.OfType<PayoutNote>())
        {
            foreach (var logged in entry.Payments)
            {
                if ((await FindStoredPaymentAsync(logged))?.ConflictsWith(logged) is true)
                    kept.Remove(entry);
            }
        }

        foreach (var line in entries.OfType<PaymentNote>())
        {
            if ((await store.FindPaymentAsync(line.Account, line.Id, CancellationToken.None))?.ConflictsWith(line) is true)
                kept.Remove(line);
        }

        return kept;
    }

    private async ValueTask<Payment?> FindStoredPaymentAsync(Payment logged) =>
        logged.Account == row.Account.Name
            ? await row.FindAsync(logged.Id)
            : await store.FindPaymentAsync(logged.Account, logged.Id, CancellationToken.None);
}
