using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletStatusCommand()
    : LeafCommand(
        "status",
        "Show where a payment stands, or wait for the payment; without arguments, show whether accounts wait, and why",
        "vaultgrid wallet status treasury invoice-17 --wait final"
    )
{
    private readonly Argument<string?> _account = Inputs.Argument<string?>("ACCOUNT", "Name of the account", ArgumentArity.ZeroOrOne);
    private readonly Argument<string?> _id = Inputs.Argument<string?>("ID", "Id of the payment", ArgumentArity.ZeroOrOne);
    private readonly PaymentFollowing _following = new(PaymentFollowing.NoWait);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (account, id) = (run.Get(_account), run.Get(_id));
        if (account is null && !_following.Waiting.Any(run.IsGiven))
            return await AccountsAsync(run);

        // A script whose id is empty must not take exit code 0 for a payment that is final.
        if (account is null || id is null)
            throw CommandEndedException.Usage("the payment's id is missing", "give the account and the id, or nothing to see all accounts");

        var wallet = run.Grid.Wallet;
        return await _following.FollowAsync(run, await wallet.GetPaymentAsync(account, id, run.Cancellation).OrEnd(), PaymentStates.Final);
    }

    private static async Task<Report> AccountsAsync(Invocation run)
    {
        var wallet = run.Grid.Wallet;
        var ledgers = await wallet.GetLedgersAsync(run.Cancellation).OrEnd();
        var accounts = await Listing.AllAsync(page => wallet.ListAccountsAsync(page, run.Cancellation), new PageQuery()).OrEnd();
        return LedgerText.Report(ledgers, accounts.ToDictionary(account => account.Name));
    }
}
