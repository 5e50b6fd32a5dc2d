using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class ScreeningListCommand()
    : LeafCommand(
        "list",
        "List the screenings of an account's key by page, oldest first",
        "vaultgrid wallet screening list exchange --state refused"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Option<string> _state = Inputs
        .Optional("--state STATE", $"One of {string.Join(", ", ScreeningStates.All)}", ScreeningStates.Waiting)
        .Among([.. ScreeningStates.All]);
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run, new ScreeningQuery { State = run.Get(_state) });
        var (cluster, key) = await ScreeningCommands.KeyOfAsync(run, run.Get(_account));
        var page = await run.Grid.Wallet.ListScreeningsAsync(cluster, key, query, run.Cancellation).OrEnd();
        var json = new JsonObject { ["screenings"] = new JsonArray([.. page.Items.Select(ScreeningCommands.Json)]), ["next"] = page.Next };
        return _page.More(new Report(json).Table(["asked", "account", "of", "does", "verdicts"], page.Items.Select(Cells)), page.Next);
    }

    private static string[] Cells(ScreeningStatus one) =>
        [
            UtcTime.Format(one.Asked),
            one.Account ?? "-",
            one.Deposit is { } deposit ? $"deposit {deposit.Id}"
            : one.Payment is { } payment ? $"payment {payment}"
            : $"request {one.RequestId}",
            one.Effects is [var first, _, ..] ? $"{first}, and {one.Effects.Count - 1} more" : string.Concat(one.Effects),
            one.Verdicts.Count == 0
                ? $"none of {string.Join(", ", one.Screeners)}"
                : string.Join("; ", one.Verdicts.Select(ScreeningCommands.Words)),
        ];
}
