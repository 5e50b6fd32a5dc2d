namespace VaultGrid.Grains.Wallets;

internal static class ExternalTransactionRules
{
    /// <summary>
    /// Changes how an account treats external transactions, and raises its revision, so that the ledger records the change.
    /// </summary>
    public static WalletAccount Change(WalletAccount account, Func<ChainRule, ChainRule> change)
    {
        var rule = change(account.ChainRule ?? new());
        return rule == account.ChainRule ? account : account with { ChainRule = rule, Revision = account.Revision + 1 };
    }
}
