namespace VaultGrid.Grains.Wallets;

/// <summary>The commands that concern a whole account and its ledger, and no single payment.</summary>
internal sealed class AccountMaintenance(AccountState state, ILedger ledger, LedgerBarrier barrier)
{
    /// <summary>Null for a deposit address, which uses its parent account's ledger.</summary>
    public LedgerCoordinator? Coordinator => ledger as LedgerCoordinator;

    public async Task<LedgerReport> GetLedgerStatusAsync(TimeSpan timeout)
    {
        await state.EnsureCurrentAsync();
        var catchingUp = Coordinator?.CatchUpAsync(timeout) ?? ledger.CatchUpAsync();
        var behind = await catchingUp;
        return new LedgerReport(state.Account.Name) { Waits = behind?.Detail, Refill = Coordinator?.Progress };
    }

    /// <summary>Brings the database and the ledger up to date with each other. Returns why that failed, or null.</summary>
    public async Task<Refusal?> SyncWithLedgerAsync()
    {
        if (await barrier.ReadMajorityAsync() is { } readFailure)
            return readFailure;
        return await barrier.PublishDroppedPaymentsAsync();
    }

    /// <summary>
    /// Changes the account's key (for the same address) or its BIP-32 master fingerprint, and records that in the ledger.
    /// </summary>
    public async Task<Outcome<WalletAccount>> ChangeKeyAsync(WalletAccount origin)
    {
        // An account whose old key is gone can't read its ledger before it has the new key, so a failed read is ignored.
        _ = await barrier.ReadMajorityAsync();
        await state.ChangeAccountAsync(account => account.Key != origin.Key && state.Open.Count > 0 ? account : account.Revised(origin));
        if (state.Account.Key != origin.Key)
        {
            var why = $"'{origin.Name}' has payments of its old key that are in no block: wait for them or cancel them, then open it again";
            return new Refusal(RefusalCode.WalletConflict, why);
        }

        if (await Coordinator!.MaintainAsync(acceptsLacks: false) is { } ledgerFailure)
            return ledgerFailure;
        return state.Account;
    }
}
