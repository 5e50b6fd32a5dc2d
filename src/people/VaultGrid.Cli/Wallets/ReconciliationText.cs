using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

/// <summary>Reconciliations for people.</summary>
internal static class ReconciliationText
{
    public static readonly string[] Headings = ["asset", "opening", "deposits", "internal", "paid", "fees", "unexplained", "closing"];

    public static string[] Figures(AssetReconciliation of) =>
        [of.Asset, of.Opening, of.Deposits, of.Internal, of.Paid, of.Fees, of.Unexplained, of.Closing];

    public static JsonNode Json(ReconciliationStatus reconciliation) =>
        JsonSerializer.SerializeToNode(reconciliation, VaultGridJson.Answers.ReconciliationStatus)!;

    public static string StateOf(ReconciliationStatus reconciliation)
    {
        var differences = reconciliation
            .Assets.Where(asset => asset.Unexplained != "0")
            .Select(asset => $"{asset.Unexplained} {asset.Asset}");
        return reconciliation.State == ReconciliationStates.Unbalanced
            ? $"{reconciliation.State}: {string.Join(", ", differences)} unexplained"
            : reconciliation.State + (reconciliation.Detail is { } detail ? $": {detail}" : "");
    }

    public static string BlocksOf(ReconciliationStatus reconciliation) =>
        reconciliation switch
        {
            { FromBlock: { } from, Block: { } through } => from > through ? $"none after {through}" : $"{from} to {through}",
            _ => "-",
        };
}
