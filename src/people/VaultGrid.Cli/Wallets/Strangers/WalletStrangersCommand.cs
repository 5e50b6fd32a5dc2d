using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using static System.FormattableString;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletStrangersCommand()
    : LeafCommand("strangers", "List what an account's key has paid without the wallet", "vaultgrid wallet strangers treasury")
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run);
        var page = await run.Grid.Wallet.ListStrangersAsync(run.Get(_account), query, run.Cancellation).OrEnd();
        JsonArray items = [.. page.Items.Select(one => JsonSerializer.SerializeToNode(one, VaultGridJson.Answers.StrangerStatus))];
        var report = new Report(new JsonObject { ["strangers"] = items, ["next"] = page.Next });
        return _page.More(report.Table(["hash", "index", "nonce", "to", "amount", "holds"], page.Items.Select(RowOf)), page.Next);
    }

    private static string[] RowOf(StrangerStatus one) =>
        one.Hash is null
            ? ["can't be read", "", Invariant($"{one.Nonce}-{one.LastNonce}"), "", "", ""]
            : [one.Hash, Invariant($"{one.Index}"), Invariant($"{one.Nonce}"), $"{one.To}", $"{one.Amount} {one.Asset}", one.Holds ?? ""];
}
