namespace VaultGrid.Grains.Wallets;

/// <summary>The hidden accounts that pay from deposit addresses.</summary>
internal static class DepositPayers
{
    /// <summary>Adds the one of an account's deposit address, unless it is there.</summary>
    public static async Task<WalletAccount> AddPayerAsync(this IWalletStore store, WalletAccount account, string address, string path)
    {
        var payer = new WalletAccount
        {
            Name = WalletNames.OfDepositAddress(account.Name, DerivationPath.Parse(path).Value.Steps[^1]),
            Parent = account.Name,
            Chain = account.Chain,
            Address = address,
            Path = path,
            Clusters = account.Clusters,
            KeyId = account.KeyId,
            Key = account.Key,
            ImportedPath = account.ImportedPath,
        };
        await store.AddAsync(payer, $"{payer.Chain} {payer.Address} deposits of {account.Name}");
        return payer;
    }
}
