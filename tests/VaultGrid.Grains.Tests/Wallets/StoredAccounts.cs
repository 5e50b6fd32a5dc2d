using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

internal static class StoredAccounts
{
    /// <summary>Commits behind the account's back, as another activation does.</summary>
    public static Task ChangeAsync(
        this IWalletStore store,
        string account,
        Func<WalletAccount, WalletAccount> change,
        params Payment[] payments
    ) =>
        VaultSite.UntilAsync("it is stored", async () =>
            await store.CommitAsync(new(change((await store.FindAccountAsync(account, VaultSite.Cancellation))!), payments)) is not null
        );
}
