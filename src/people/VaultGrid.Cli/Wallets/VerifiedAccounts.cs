using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

/// <summary>Accounts whose addresses are shown or acted on: with pins, as enclaves sign them.</summary>
internal static class VerifiedAccounts
{
    public static async Task<WalletAccountStatus> GetAsync(Invocation run, string name) =>
        await VerifyAsync(run, name, await run.Grid.Wallet.GetAccountAsync(name, run.Cancellation).OrEnd()).OrEnd();

    public static async Task<Outcome<WalletAccountStatus>> VerifyAsync(Invocation run, string name, WalletAccountStatus account)
    {
        if (run.VerifierOrWarn() is not { } verifier)
            return account;
        if (account.Key is null && verifier.Pins.Current.Accounts.All(pinned => pinned.Name != name))
            run.Screen.Progress($"warning: not verified: the grid says that '{name}' is of a user's own key; compare its address once");
        return await verifier.VerifyAccountAsync(name, account, run.Cancellation);
    }

    /// <summary>The same for an account that was just opened: it must be of the key that was asked for.</summary>
    public static Task<WalletAccountStatus> VerifyAsync(Invocation run, AccountOpening opening, WalletAccountStatus account) =>
        run.Verifier is null || IsAsOpened(opening, account)
            ? VerifyAsync(run, opening.Name, account).OrEnd()
            : throw CommandEndedException.Unverified($"the grid shows '{opening.Name}' with another key or path than it was opened with");

    private static bool IsAsOpened(AccountOpening opening, WalletAccountStatus account) =>
        account.KeyId == opening.KeyId
        && (opening.Path is null || account.Path == opening.Path)
        && (opening.OwnKey is { } own ? IsOwn(own, account) : account.Clusters is [var first, ..] && first == opening.Cluster);

    private static bool IsOwn(string own, WalletAccountStatus account) =>
        account.ExtendedPublicKey is null
            ? account.Address == own
            : Crypto.Bitcoin.ExportedKey.From(own, null).Is(out var exported, out _)
                && DerivationPath.Parse(account.Path).Is(out var path, out _)
                && account.HasAddressOf(path, exported.Key);
}
