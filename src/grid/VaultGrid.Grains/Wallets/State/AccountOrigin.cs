using System.Text;

namespace VaultGrid.Grains.Wallets;

/// <summary>What an account is, as opposed to what it has done. Its ledger keeps that, to open it again. Pure.</summary>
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

    /// <summary>The account with all of an origin that can change.</summary>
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

    /// <summary>Anybody can claim an address as their own. That must keep neither its key's holders nor another customer from it.</summary>
    public static string Place(this WalletAccount account) =>
        $"{account.Chain} {account.Address} {account.Key?.ToString() ?? $"own {string.Join(',', account.Clusters)}"}";

    /// <summary>An account that takes a forgotten one's name for another address gets another ledger.</summary>
    public static string LedgerName(this WalletAccount account) => account.Name + account.LedgerSuffix();

    public static string LedgerSuffix(this WalletAccount account) =>
        $".{Hash256.Sha256(Encoding.UTF8.GetBytes($"{account.Chain} {account.Address}")).ToString()[2..18]}";

    /// <summary>Null for a ledger that is no account's.</summary>
    public static string? AccountOf(string ledger) =>
        ledger.Split('.') is [var name, _] && WalletNames.CheckChosenName(name) is null ? name : null;

    /// <summary>The account whose ledger has an account's notes: a deposit address has none of its own.</summary>
    public static string OwnerOf(string account) => WalletNames.AsDepositAddress(account)?.Account ?? account;
}
