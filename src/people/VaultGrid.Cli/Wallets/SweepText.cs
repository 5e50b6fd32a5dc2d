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

    /// <summary>A pass, with what screening has kept from it.</summary>
    public static Report Report(IReadOnlyList<SweepStatus> sweeps, IReadOnlyList<HeldAmount> leftOut)
    {
        var report = Report(sweeps);
        if (leftOut.Count > 0)
            report.Json["leftOut"] = JsonSerializer.SerializeToNode(leftOut, VaultGridJson.Answers.IReadOnlyListHeldAmount);
        return leftOut.Aggregate(report, (all, held) => all.Field("left out", Words(held)));
    }

    public static string Words(HeldAmount held) =>
        $"{held.Amount} {held.Asset} in {held.Deposits} {held.State} {(held.Deposits == 1 ? "deposit" : "deposits")}"
        + (held.State == DepositStates.Held ? ", and on an EVM chain all else at those addresses" : "")
        + $"; see 'vaultgrid wallet deposits ACCOUNT --state {held.State}'";

    public static string[] Cells(SweepStatus sweep) =>
        [sweep.Id, $"{sweep.Amount} {sweep.Asset}", sweep.From ?? Coins(sweep.Deposits.Count), StateOf(sweep) + LeftOutOf(sweep)];

    private static string LeftOutOf(SweepStatus sweep) => sweep.LeftOut is { } kept ? $" (left out: {kept} that screening holds)" : "";

    private static string Coins(int count) => count == 1 ? "1 coin" : $"{count} coins";

    private static JsonNode Json(SweepStatus sweep) => JsonSerializer.SerializeToNode(sweep, VaultGridJson.Answers.SweepStatus)!;

    private static string StateOf(SweepStatus sweep) =>
        (sweep.Detail ?? (sweep.Transfer ?? sweep.TopUp)?.Detail) is { } detail ? $"{sweep.State}: {detail}" : sweep.State;
}
