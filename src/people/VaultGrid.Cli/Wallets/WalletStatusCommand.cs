using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletStatusCommand()
    : LeafCommand(
        "status",
        "Show where a payment stands, or wait for it; without an id, show whether accounts wait, and why",
        "vaultgrid wallet status treasury invoice-17 --wait final"
    )
{
    private readonly Argument<string?> _account = Inputs.Argument<string?>("ACCOUNT", "Name of the account", ArgumentArity.ZeroOrOne);
    private readonly Argument<string?> _id = Inputs.Argument<string?>("ID", "Id of the payment", ArgumentArity.ZeroOrOne);
    private readonly PaymentFollowing _following = new(PaymentFollowing.NoWait);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        // A script whose id is empty must not take exit code 0 for a payment that is final.
        if (run.Get(_id) is null && _following.Waiting.Any(run.IsGiven))
            throw CommandEndedException.Usage("only a payment can be waited for", "give the account and the payment's id");

        var wallet = run.Grid.Wallet;
        if (run.Get(_account) is not { } account)
            return LedgerText.Report(await wallet.GetLedgersAsync(run.Cancellation).OrEnd());
        if (run.Get(_id) is not { } id)
            return LedgerText.Report(await wallet.GetLedgerAsync(account, run.Cancellation).OrEnd());
        return await _following.FollowAsync(run, await wallet.GetPaymentAsync(account, id, run.Cancellation).OrEnd(), PaymentStates.Final);
    }
}
