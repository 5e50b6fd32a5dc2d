using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletCollectCommand()
    : LeafCommand(
        "collect",
        "Sweep final deposits from their addresses, signing by calls of your own",
        "vaultgrid wallet collect exchange --gas-account gas --threshold '100 USDC' --follow"
    )
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private readonly Argument<string> _account = WalletCommands.Account();

    private readonly Option<string?> _to = Inputs.Optional(
        "--to ADDRESS",
        "The address that gets the deposits on an EVM chain [default: the account's own]"
    );

    private readonly Option<string?> _gas = Inputs.Optional(
        "--gas-account ACCOUNT",
        "Another account of the same key, which sends addresses the coin for their tokens' fees"
    );

    private readonly Option<string[]> _thresholds = Inputs.Repeated(
        "--threshold AMOUNT",
        "The least amount that is swept, such as '100 USDC'; a token without a threshold stays; may be given again"
    );

    private readonly Option<int?> _feeMultiple = Inputs.Optional<int?>(
        "--fee-multiple N",
        "Sweep the coin only where the amount is at least this many times the fee [default: 10]"
    );

    private readonly Option<bool> _retry = Inputs.Flag("--retry", "Try failed sweeps again, each with one more top-up");

    private readonly Option<bool> _follow = Inputs.Flag("--follow", "Make a pass every five seconds, until Ctrl-C");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var order = new SweepOrder
        {
            To = run.Get(_to),
            GasAccount = run.Get(_gas),
            Thresholds = [.. run.Get(_thresholds).Select(ThresholdOf)],
            FeeMultiple = run.Get(_feeMultiple),
            Retry = run.Get(_retry),
        };
        var sweeper = await (
            run.VerifierOrWarn() is { } verifier
                ? Sweeper.OpenAsync(run.Grid, run.Identity, run.Get(_account), verifier, run.Cancellation)
                : Sweeper.OpenAsync(run.Grid, run.Identity, run.Get(_account), run.Cancellation)
        ).OrEnd();
        if (!run.Get(_follow))
            return SweepText.Report(await sweeper.SweepAsync(order, run.Cancellation).OrEnd(), await LeftOutAsync(run));

        try
        {
            await FollowAsync(run, sweeper, order);
        }
        catch (OperationCanceledException) when (run.Cancellation.IsCancellationRequested)
        {
            run.Screen.Progress("stopped; what is signed goes on, and the rest waits for the next pass");
        }

        return new Report(new JsonObject());
    }

    private static SweepThreshold ThresholdOf(string written) =>
        written.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [var amount, var asset]
            ? new SweepThreshold(asset, amount)
            : throw CommandEndedException.Usage("--threshold is an amount and its asset in quotes, such as '100 USDC'");

    // The pass has been made, whether or not this is answered.
    private async Task<IReadOnlyList<HeldAmount>> LeftOutAsync(Invocation run) =>
        (await run.Grid.Wallet.GetWatchAsync(run.Get(_account), run.Cancellation)).Is(out var watch, out _) ? watch.LeftOut ?? [] : [];

    // Says each thing once. Outages and high fees pass; any other refusal is a mistake in the order.
    private async Task FollowAsync(Invocation run, Sweeper sweeper, SweepOrder order)
    {
        for (HashSet<string> said = []; ; await Task.Delay(Pause, run.Cancellation))
        {
            var passed = await sweeper.SweepAsync(order, run.Cancellation);
            if (passed.Refusal is { } final && !final.Code.IsRetriable() && final.Code != RefusalCode.ChainFee)
                throw CommandEndedException.Refused(final);

            List<string> lines = passed.Is(out var sweeps, out var refusal)
                ? [.. sweeps.Select(sweep => string.Join("  ", SweepText.Cells(sweep)))]
                : [$"waits: {refusal.Detail}"];
            lines.AddRange((await LeftOutAsync(run)).Select(held => $"left out: {SweepText.Words(held)}"));
            foreach (var line in lines.Where(line => !said.Contains(line)))
                run.Screen.Progress(line);
            (said, order) = ([.. lines], order with { Retry = null });
        }
    }
}
