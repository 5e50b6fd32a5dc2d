using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletHistoryCommand()
    : LeafCommand("history", "List an account's payments by page, newest first", "vaultgrid wallet history treasury --limit 20")
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly PageOptions _page = new();
    private readonly Option<string?> _state = Inputs.Optional("--state STATE", "Only payments in this state, such as unsigned");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run, new PaymentQuery { State = run.Get(_state) });
        var page = await run.Grid.Wallet.ListPaymentsAsync(run.Get(_account), query, run.Cancellation).OrEnd();
        var report = new Report(
            new JsonObject { ["payments"] = new JsonArray([.. page.Items.Select(WalletText.Json)]), ["next"] = page.Next }
        ).Table(
            ["ordered", "id", "state", "amount", "to"],
            page.Items.Select(payment =>
                new[]
                {
                    UtcTime.Format(payment.Ordered),
                    payment.Id,
                    payment.State,
                    $"{payment.Amount} {payment.Asset}",
                    WalletText.PayeeOf(payment),
                }
            )
        );
        return _page.More(report, page.Next);
    }
}
