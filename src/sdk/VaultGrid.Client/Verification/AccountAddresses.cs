namespace VaultGrid.Client;

/// <summary>Computes a wallet account's address, to compare it with the grid's.</summary>
public static class AccountAddresses
{
    /// <summary>True if the account's address and extended public key are those of this key at this path.</summary>
    public static bool HasAddressOf(this WalletAccountStatus account, DerivationPath path, ExtendedPublicKey key)
    {
        ArgumentNullException.ThrowIfNull(account);
        ArgumentNullException.ThrowIfNull(key);
        return account.Family().Is(out var family, out _)
            && (!family.HasExtendedAccounts || account.ExtendedPublicKey == key.ToString())
            && family.FirstAddressesOf(account.Chain, path, key, mayBeImported: account.Key is not null).Contains(account.Address);
    }

    /// <summary>
    /// The family of the account's chain. The chain is the grid's word, so the account must have the shape of that family's accounts.
    /// </summary>
    internal static Outcome<ChainFamily> Family(this WalletAccountStatus account) =>
        ChainFamilies
            .Of(account.Chain)
            .Then<ChainFamily>(family =>
                family.HasExtendedAccounts == (account.ExtendedPublicKey is not null)
                    ? family
                    : new Refusal(RefusalCode.WalletSignature, $"the wallet's account doesn't fit its chain's family, {family.Name}")
            );
}
