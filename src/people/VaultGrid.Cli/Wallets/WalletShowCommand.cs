using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletShowCommand() : LeafCommand("show", "Show an account with its balances", "vaultgrid wallet show treasury")
{
    private readonly Argument<string> _account = WalletCommands.Account();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        // The balances first: asking for them compares the account with the chain, which may raise its alarm.
        var held = await run.Grid.Wallet.GetBalancesAsync(run.Get(_account), run.Cancellation);
        var account = await VerifiedAccounts.GetAsync(run, run.Get(_account));
        if (held.Refusal is { } refusal && account.Alarm is not null)
            return WalletText.Report(account, ExitCode.Refused).Field("balances", refusal.Detail);

        var (report, balances) = (WalletText.Report(account), held.OrEnd().Items);
        report.Json["balances"] = JsonSerializer.SerializeToNode(balances, VaultGridJson.Answers.IReadOnlyListAssetBalance);
        report.Table(
            ["asset", "balance", "available", "contract"],
            balances.Select(balance => new[] { balance.Asset, balance.Amount, balance.Available, balance.Contract ?? "-" })
        );
        foreach (var failed in balances.Where(balance => balance.Problem is not null))
            report.Field(failed.Asset, failed.Problem);

        // A watcher that doesn't answer keeps nobody from the balances.
        if ((await run.Grid.Wallet.GetWatchAsync(account.Name, run.Cancellation)).Is(out var watch, out _) && watch.IsWatched)
        {
            report.Json["watch"] = DepositText.Json(watch);
            foreach (var (label, text) in DepositText.Caveats(watch))
                report.Field(label, text);
        }

        return report;
    }
}
