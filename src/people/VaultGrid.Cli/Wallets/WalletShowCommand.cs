using System.CommandLine;
using System.Text.Json;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletShowCommand : LeafCommand
{
    private readonly Argument<string> _account = WalletCommands.Account();

    public WalletShowCommand()
        : base("show", "Show an account with its balances", "vaultgrid wallet show treasury") => Arguments.Add(_account);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var report = WalletText.Report(await run.Grid.Wallet.GetAccountAsync(run.Get(_account), run.Cancellation).OrEnd());
        var balances = (await run.Grid.Wallet.GetBalancesAsync(run.Get(_account), run.Cancellation).OrEnd()).Items;
        report.Json["balances"] = JsonSerializer.SerializeToNode(balances, VaultGridJson.Answers.IReadOnlyListAssetBalance);
        return report.Table(["asset", "balance", "available", "contract"], balances.Select(balance => new[] { balance.Asset, balance.Amount, balance.Available, balance.Contract ?? "-" }));
    }
}
