using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletStatusCommand()
    : LeafCommand("status", "Show where a payment stands, or wait for it", "vaultgrid wallet status treasury invoice-17 --wait final")
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _id = WalletCommands.Payment();
    private readonly PaymentFollowing _following = new(PaymentFollowing.NoWait);

    protected override async Task<Report> RunAsync(Invocation run) =>
        await _following.FollowAsync(
            run,
            await run.Grid.Wallet.GetPaymentAsync(run.Get(_account), run.Get(_id), run.Cancellation).OrEnd(),
            PaymentStates.Final
        );
}
