using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

/// <summary>Sweeps for people.</summary>
internal static class SweepText
{
    public static Report Report(IReadOnlyList<SweepStatus> sweeps, string? next = null) =>
        new Report(new JsonObject { ["sweeps"] = new JsonArray([.. sweeps.Select(Json)]), ["next"] = next }).Table(
            ["id", "amount", "from", "state"],
            sweeps.Select(Cells)
        );

    public static string[] Cells(SweepStatus sweep) =>
        [sweep.Id, $"{sweep.Amount} {sweep.Asset}", sweep.From ?? Coins(sweep.Deposits.Count), StateOf(sweep)];

    private static string Coins(int count) => count == 1 ? "1 coin" : $"{count} coins";

    private static JsonNode Json(SweepStatus sweep) => JsonSerializer.SerializeToNode(sweep, VaultGridJson.Answers.SweepStatus)!;

    private static string StateOf(SweepStatus sweep) =>
        (sweep.Detail ?? (sweep.Transfer ?? sweep.TopUp)?.Detail) is { } detail ? $"{sweep.State}: {detail}" : sweep.State;
}
