using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletWatchCommand()
    : LeafCommand(
        "watch",
        "Record an account's deposits from now on, and show how far the chain's watcher has come",
        "vaultgrid wallet watch treasury"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Option<long?> _rescanFrom = Inputs.Optional<long?>(
        "--rescan-from BLOCK",
        "Read the blocks from this height on again; no deposit is counted twice"
    );
    private readonly Option<long?> _giveUpThrough = Inputs.Optional<long?>(
        "--give-up-through BLOCK",
        "Stop trying the overdue blocks up to this height, for all accounts of the chain; deposits there may stay missing"
    );
    private readonly Option<bool> _resume = Inputs.Flag(
        "--resume",
        "After a final block was lost: accept the chain that the blockchain nodes have now, for all that chain's accounts"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (wallet, account) = (run.Grid.Wallet, run.Get(_account));
        var order = new WatchOrder { RescanFrom = run.Get(_rescanFrom) };

        // Looking at an account that is watched takes no more than the right to see it.
        var status = await (
            run.Get(_resume) ? wallet.ResumeWatchAsync(account, run.Cancellation) : wallet.GetWatchAsync(account, run.Cancellation)
        ).OrEnd();
        if (run.Get(_giveUpThrough) is { } through)
        {
            var before = status;
            status = await wallet.GiveUpBlocksAsync(account, new GiveUpOrder { Through = through }, run.Cancellation).OrEnd();
            run.Screen.Progress($"given up: {DepositText.GivenUp(before, status)}");
        }

        // Before the order, which a missing method may make fail.
        await WarnOfNodesAsync(run, status.Chain, waits: !status.IsWatched);
        if (!status.IsWatched || order.RescanFrom is not null)
            status = await wallet.WatchAsync(account, order, run.Cancellation).OrEnd();
        return DepositText.Report(status);
    }

    // Scripts poll this command, so it takes a recent check. An older grid has none, and the watcher's state is shown all the same.
    private static async Task WarnOfNodesAsync(Invocation run, string chain, bool waits)
    {
        // The grid waits two seconds at each call, and a check takes up to twenty.
        const int MaxCalls = 11;
        var order = new ChainCheckOrder { Chain = chain, Cached = true };
        var answer = await run.Grid.Wallet.CheckChainAsync(order, run.Cancellation);
        for (var calls = 1; waits && calls < MaxCalls && IsUnderWay(answer); calls++)
            answer = await run.Grid.Wallet.CheckChainAsync(order, run.Cancellation);
        if (IsUnderWay(answer))
            run.Screen.Progress("the blockchain nodes are being checked; repeat this command to see whether they lack anything");
        if (!answer.Is(out var check, out _) || check.Status == ChainCheckText.Ok)
            return;
        foreach (var node in check.Nodes)
        {
            foreach (var (_, fault) in ChainCheckText.Faults(node))
                run.Screen.Progress($"warning: {node.Name}: {fault}");
        }

        run.Screen.Progress($"that was found at {check.CheckedAt:u}; 'vaultgrid chain check {check.Name}' checks again");
    }

    private static bool IsUnderWay(Outcome<ChainCheck> answer) => answer.Refusal?.Code == RefusalCode.ChainUnavailable;
}
