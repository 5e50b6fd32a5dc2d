using System.Text;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account's origin is its definition: name, chain, address and key. The ledger keeps it, to reopen a lost account. Pure.
/// </summary>
internal static class AccountOrigin
{
    public static WalletAccount Origin(this WalletAccount account) =>
        new WalletAccount
        {
            Name = account.Name,
            Chain = account.Chain,
            Address = account.Address,
            Path = account.Path,
        }.With(account);

    /// <summary>The account with a newer definition's key, chain rule and revision.</summary>
    public static WalletAccount With(this WalletAccount account, WalletAccount origin) =>
        account.WithKeyOf(origin) with
        {
            ChainRule = account.ChainRule is { IsDoubted: true } own
                ? (origin.ChainRule ?? own) with
                {
                    IsDoubted = true,
                }
                : origin.ChainRule,
            Revision = origin.Revision,
        };

    /// <summary>The account after it was opened again with another key or fingerprint.</summary>
    public static WalletAccount Revised(this WalletAccount account, WalletAccount opened) =>
        account.WithKeyOf(opened) with
        {
            Revision = account.Revision + 1,
        };

    public static WalletAccount WithKeyOf(this WalletAccount account, WalletAccount origin) =>
        account with
        {
            Path = origin.Path,
            Clusters = origin.Clusters,
            KeyId = origin.KeyId,
            Key = origin.Key,
            ExtendedKey = origin.ExtendedKey,
            MasterFingerprint = origin.MasterFingerprint,
            ImportedPath = origin.ImportedPath,
        };

    /// <summary>
    /// The value that must be unique among accounts. It includes the key, since anybody can claim an address as their own, and such a claim
    /// must not lock out the address's real owner.
    /// </summary>
    public static string Place(this WalletAccount account) =>
        $"{account.Chain} {account.Address} {account.Key?.ToString() ?? $"own {string.Join(',', account.Clusters)}"}";

    /// <summary>
    /// The ledger's name includes a hash of chain and address, so a new account with a lost one's name gets its own ledger.
    /// </summary>
    public static string LedgerName(this WalletAccount account) => account.Name + account.LedgerSuffix();

    public static string LedgerSuffix(this WalletAccount account) =>
        $".{Hash256.Sha256(Encoding.UTF8.GetBytes($"{account.Chain} {account.Address}")).ToString()[2..18]}";

    /// <summary>The account name in a ledger's name; null if the name is malformed.</summary>
    public static string? AccountOf(string ledger) =>
        ledger.Split('.') is [var name, _] && WalletNames.CheckChosenName(name) is null ? name : null;

    /// <summary>The account whose ledger holds this account's entries: itself or, for a deposit address, its parent.</summary>
    public static string OwnerOf(string account) => WalletNames.AsDepositAddress(account)?.Account ?? account;
}
