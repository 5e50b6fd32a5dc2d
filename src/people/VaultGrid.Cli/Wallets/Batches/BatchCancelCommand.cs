using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class BatchCancelCommand()
    : LeafCommand("cancel", "Cancel each payout of a batch that is in no block", "vaultgrid wallet batch cancel treasury payroll-03")
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _id = BatchCommands.Batch();
    private readonly Option<string?> _ceiling = Inputs.Optional(
        "--fee-ceiling AMOUNT",
        "A higher ceiling for each cancellation, in the chain's coin; administrators approve each"
    );
    private readonly Option<bool> _freeId = Inputs.Flag(
        "--free-id",
        "Only drop payouts that are not signed, and let their ids be ordered again"
    );
    private readonly Option<bool> _giveUp = Inputs.Flag("--give-up", "Stop following payouts whose state is 'unknown', paid or not");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var order = new ReplacementOrder
        {
            FeeCeiling = run.Get(_ceiling),
            FreeId = run.Get(_freeId),
            GiveUp = run.Get(_giveUp),
        };
        return BatchText.Report(await run.Orders.CancelBatchAsync(run.Get(_account), run.Get(_id), order, run.Cancellation).OrEnd());
    }
}
