using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class ChainCheckCommand()
    : LeafCommand(
        "check",
        "Try all that the wallet needs at each blockchain node of a chain; moves no coin",
        "vaultgrid chain check ethereum"
    )
{
    private readonly Argument<string> _chain = Inputs.Argument(
        "CHAIN",
        "The chain, by the name in 'wallet list' or as eip155:1, bitcoin:mainnet"
    );

    public static Command Group() => new GroupCommand("chain", "The blockchain nodes that the wallet relies on", new ChainCheckCommand());

    protected override async Task<Report> RunAsync(Invocation run) =>
        ChainCheckText.Report(
            await run.Grid.Wallet.CheckChainAsync(new ChainCheckOrder { Chain = run.Get(_chain) }, run.Cancellation).OrEnd()
        );
}
