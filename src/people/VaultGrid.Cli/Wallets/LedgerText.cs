using System.Text.Json;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using static System.FormattableString;

namespace VaultGrid.Cli.Wallets;

/// <summary>Ledgers in words.</summary>
internal static class LedgerText
{
    public static string Words(LedgerRefill refill) => Invariant($"the database has {refill.Taken} of {refill.Total} notes back");

    public static Report Report(WalletLedgers ledgers, Dictionary<string, WalletAccountStatus> accounts)
    {
        var json = JsonSerializer.SerializeToNode(ledgers, VaultGridJson.Answers.WalletLedgers)!;
        foreach (var (index, ledger) in ledgers.Accounts.Index())
        {
            var account = accounts.GetValueOrDefault(ledger.Account);
            if (account?.StrangerAlarm is { } stranger)
                json["accounts"]![index]!["strangerAlarm"] = stranger;
            if (account?.StandstillAlarm is { } standstill)
                json["accounts"]![index]!["standstillAlarm"] = standstill;
        }

        var report = Describe(new Report(json), ledgers.Accounts, ledger => accounts.GetValueOrDefault(ledger.Account));
        foreach (var lack in ledgers.Lacks)
            report.Field("lacking", lack);
        return report;
    }

    /// <summary>Returns null if the account goes on.</summary>
    public static string? WhyItWaits(LedgerStatus ledger) => ledger.Refill is { } refill ? Words(refill) : ledger.Waits;

    private static Report Describe(Report report, IReadOnlyList<LedgerStatus> ledgers, Func<LedgerStatus, WalletAccountStatus?> accountOf)
    {
        if (ledgers.Count == 0)
            return report.Line("no accounts");
        report.Table(
            ["account", "state", "holders", "lagging"],
            ledgers.Select(ledger =>
                new[] { ledger.Account, StateOf(ledger, accountOf(ledger)), Listed(ledger.Holders), Listed(ledger.Lagging) }
            )
        );
        foreach (var ledger in ledgers)
        {
            if ((WhyItWaits(ledger) ?? accountOf(ledger)?.StandstillAlarm ?? accountOf(ledger)?.StrangerAlarm) is { } why)
                report.Field(ledger.Account, why);
        }

        return report;
    }

    private static string StateOf(LedgerStatus ledger, WalletAccountStatus? account) =>
        ledger switch
        {
            { Refill: not null } => "refilling",
            { Waits: not null } => "waiting",
            _ when account?.StandstillAlarm is not null => "stuck",
            { IsHandedOver: false } => "handing over",
            _ => account?.StrangerAlarm is null ? "ready" : "holding orders",
        };

    private static string Listed(IReadOnlyList<NodeId> nodes) => nodes.Count == 0 ? "-" : string.Join(',', nodes);
}
