namespace VaultGrid.Cli.Wallets;

internal sealed class WalletRepairCommand()
    : LeafCommand(
        "repair",
        "Compare final payments with the chain, send lost ones again, and end the alarm",
        "vaultgrid wallet repair treasury"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var account = await run.Grid.Wallet.RepairAccountAsync(run.Get(_account), run.Cancellation).OrEnd();
        _ = await VerifiedAccounts.VerifyAsync(run, run.Get(_account), account).OrEnd();
        return account.Alarm is null
            ? WalletText.Report(account).Line("no final payment is missing from the chain")
            : WalletText
                .Report(account, ExitCode.Refused)
                .Line("lost payments are in no block yet: 'vaultgrid wallet status' says what each waits for; then repeat this command");
    }
}
