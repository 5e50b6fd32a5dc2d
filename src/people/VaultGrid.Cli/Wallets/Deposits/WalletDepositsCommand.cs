using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletDepositsCommand()
    : LeafCommand("deposits", "List an account's deposits by page, newest first", "vaultgrid wallet deposits treasury --state final")
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Option<string?> _state = Inputs.Optional(
        "--state STATE",
        "Only those that are seen, final, lost, held, returned, blocked or frozen"
    );
    private readonly Option<string?> _for = Inputs.Optional("--for REFERENCE", "Only those of this customer");
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run, new DepositQuery { State = run.Get(_state), Reference = run.Get(_for) });
        var page = await run.Grid.Wallet.ListDepositsAsync(run.Get(_account), query, run.Cancellation).OrEnd();

        // A list that lacks deposits must not look complete.
        var watch = await run.Grid.Wallet.GetWatchAsync(run.Get(_account), run.Cancellation);
        foreach (var (label, text) in watch.Is(out var status, out var refusal) ? DepositText.Caveats(status) : [("note", refusal.Detail)])
            run.Screen.Progress($"{label}: {text}");

        var json = new JsonObject { ["deposits"] = new JsonArray([.. page.Items.Select(DepositText.Json)]), ["next"] = page.Next };
        var report = new Report(json).Table(
            ["seen", "for", "state", "amount", "hash"],
            page.Items.Select(deposit =>
                new[]
                {
                    UtcTime.Format(deposit.Seen),
                    deposit.Reference ?? "-",
                    deposit.Screening is { State: ScreeningStates.Refused } ? $"{deposit.State}, refused" : deposit.State,
                    $"{deposit.Amount} {deposit.Asset}",
                    deposit.Hash ?? deposit.Position,
                }
            )
        );
        return _page.More(report, page.Next);
    }
}
