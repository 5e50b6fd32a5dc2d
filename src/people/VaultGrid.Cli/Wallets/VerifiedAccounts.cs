using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

/// <summary>Accounts whose addresses are shown or acted on: with pins, as enclaves sign them.</summary>
internal static class VerifiedAccounts
{
    public static async Task<WalletAccountStatus> GetAsync(Invocation run, string name) =>
        await VerifyAsync(run, name, await run.Grid.Wallet.GetAccountAsync(name, run.Cancellation).OrEnd()).OrEnd();

    public static async Task<Outcome<WalletAccountStatus>> VerifyAsync(Invocation run, string name, WalletAccountStatus account) =>
        run.VerifierOrWarn() is { } verifier ? await verifier.VerifyAccountAsync(name, account, run.Cancellation) : account;

    /// <summary>The same for an account that was just opened: it must be of the key that was asked for.</summary>
    public static async Task<WalletAccountStatus> VerifyAsync(Invocation run, AccountOpening opening, WalletAccountStatus account) =>
        run.VerifierOrWarn() is { } verifier ? await verifier.VerifyOpenedAsync(opening, account, run.Cancellation).OrEnd() : account;
}
