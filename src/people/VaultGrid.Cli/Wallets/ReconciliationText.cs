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
            .Select(asset => $"{asset.Unexplained} {asset.Asset}")
            .DefaultIfEmpty("earlier credits are");
        return reconciliation.State == ReconciliationStates.Unbalanced
            ? $"{reconciliation.State}: {string.Join(", ", differences)} unexplained"
            : reconciliation.State + (reconciliation.Detail is { } detail ? $": {detail}" : "");
    }

    /// <summary>The addresses that differ, and how coin that they have more becomes a deposit.</summary>
    public static IEnumerable<(string Label, string Text)> Addresses(ReconciliationStatus reconciliation)
    {
        foreach (var asset in reconciliation.Assets)
        {
            if (asset.Held is { } held)
                yield return ("held", $"{held} {asset.Asset} of the closing balance, which no screener has cleared");
            foreach (var named in asset.Addresses ?? [])
                yield return (
                    "differs",
                    $"{named.Address} ({named.Reference ?? "the account's own"}) by {named.Unexplained} {asset.Asset}"
                );
        }

        if (
            reconciliation.Assets.Any(asset => asset.Contract is null && asset.Addresses?.Any(named => named.Unexplained[0] != '-') is true)
        )
        {
            var rescan =
                $"vaultgrid wallet watch {reconciliation.Account} --rescan-from {Math.Min(reconciliation.FromBlock ?? 0, reconciliation.Block ?? 0)}";
            yield return ("next", $"'{rescan}' credits the coin that they have more");
        }
    }

    public static string BlocksOf(ReconciliationStatus reconciliation) =>
        reconciliation switch
        {
            { FromBlock: { } from, Block: { } through } => from > through ? $"none after {through}" : $"{from} to {through}",
            _ => "-",
        };
}
