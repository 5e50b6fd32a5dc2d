using System.Text.Json;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using static System.FormattableString;

namespace VaultGrid.Cli.Wallets;

/// <summary>Ledgers in words.</summary>
internal static class LedgerText
{
    public static string Words(LedgerRefill refill) => Invariant($"the database has {refill.Taken} of {refill.Total} notes back");

    public static Report Report(LedgerStatus ledger) =>
        Describe(new Report(JsonSerializer.SerializeToNode(ledger, VaultGridJson.Answers.LedgerStatus)!), [ledger]);

    public static Report Report(WalletLedgers ledgers)
    {
        var report = Describe(new Report(JsonSerializer.SerializeToNode(ledgers, VaultGridJson.Answers.WalletLedgers)!), ledgers.Accounts);
        foreach (var lack in ledgers.Lacks)
            report.Field("lacking", lack);
        return report;
    }

    /// <summary>Returns null if the account goes on.</summary>
    public static string? WhyItWaits(LedgerStatus ledger) => ledger.Refill is { } refill ? Words(refill) : ledger.Waits;

    private static Report Describe(Report report, IReadOnlyList<LedgerStatus> ledgers)
    {
        if (ledgers.Count == 0)
            return report.Line("no accounts");
        report.Table(
            ["account", "state", "holders", "lagging"],
            ledgers.Select(ledger => new[] { ledger.Account, StateOf(ledger), Listed(ledger.Holders), Listed(ledger.Lagging) })
        );
        foreach (var ledger in ledgers.Where(ledger => WhyItWaits(ledger) is not null))
            report.Field(ledger.Account, WhyItWaits(ledger));
        return report;
    }

    private static string StateOf(LedgerStatus ledger) =>
        ledger switch
        {
            { Refill: not null } => "refilling",
            { Waits: not null } => "waiting",
            { IsHandedOver: false } => "handing over",
            _ => "ready",
        };

    private static string Listed(IReadOnlyList<NodeId> nodes) => nodes.Count == 0 ? "-" : string.Join(',', nodes);
}
