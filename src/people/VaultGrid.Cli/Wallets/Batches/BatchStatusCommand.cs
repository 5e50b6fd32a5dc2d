namespace VaultGrid.Cli.Wallets;

internal sealed class BatchStatusCommand()
    : LeafCommand(
        "status",
        "Show where a batch's payouts stand, or wait for them",
        "vaultgrid wallet batch status treasury payroll-03 --wait final"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _id = BatchCommands.Batch();
    private readonly BatchFollowing _following = new(PaymentFollowing.NoWait);

    protected override async Task<Report> RunAsync(Invocation run) =>
        await _following.FollowAsync(run, await run.Grid.Wallet.GetBatchAsync(run.Get(_account), run.Get(_id), run.Cancellation).OrEnd());
}
