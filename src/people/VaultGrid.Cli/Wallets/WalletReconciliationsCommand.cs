using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletReconciliationsCommand()
    : LeafCommand(
        "reconciliations",
        "List an account's reconciliations by page, newest first",
        "vaultgrid wallet reconciliations treasury --limit 31"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run);
        var page = await run.Grid.Wallet.ListReconciliationsAsync(run.Get(_account), query, run.Cancellation).OrEnd();
        var report = new Report(
            new JsonObject { ["reconciliations"] = new JsonArray([.. page.Items.Select(ReconciliationText.Json)]), ["next"] = page.Next }
        ).Table(
            ["number", "started", "blocks", "state"],
            page.Items.Select(one =>
                new[]
                {
                    one.Number.ToString(CultureInfo.InvariantCulture),
                    UtcTime.Format(one.Started),
                    ReconciliationText.BlocksOf(one),
                    ReconciliationText.StateOf(one),
                }
            )
        );
        return _page.More(report, page.Next);
    }
}
