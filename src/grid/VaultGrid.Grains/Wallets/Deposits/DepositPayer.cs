namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The hidden account that pays from a deposit address. It is stored in the commit of the sweep or verdict that needs it, so that a
/// failover takes both or neither.
/// </summary>
public sealed class DepositPayer
{
    internal DepositPayer(WalletAccount parent, string address, string path) =>
        Account = new WalletAccount
        {
            Name = WalletNames.OfDepositAddress(parent.Name, DerivationPath.Parse(path).Value.Steps[^1]),
            Parent = parent.Name,
            Chain = parent.Chain,
            Address = address,
            Path = path,
            Clusters = parent.Clusters,
            KeyId = parent.KeyId,
            Key = parent.Key,
            ImportedPath = parent.ImportedPath,
        };

    /// <summary>The account before its first payment.</summary>
    public WalletAccount Account { get; }

    /// <summary>What no second account may have.</summary>
    public string Place => $"{Account.Chain} {Account.Address} deposits of {Account.Parent}";

    /// <summary>Stores it by itself, where the database has forgotten it.</summary>
    internal Task StoreAsync(IWalletStore store) => store.AddAsync(Account, Place);
}
