using VaultGrid.Cli.Wallets;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>No account waits for its ledger, a word on a stranger or a stuck payment, and every holder has all notes.</summary>
internal static class WalletCheck
{
    private const string Subject = "the wallet";

    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        var (wallet, cancellation) = (site.Grid.Wallet, site.Run.Cancellation);
        var ledgers = Finding.Of(Subject, await wallet.GetLedgersAsync(cancellation), Judge);
        var listed = await Listing.AllAsync(page => wallet.ListAccountsAsync(page, cancellation), new PageQuery());
        return listed.Is(out var accounts, out _) ? ledgers.Concat(accounts.SelectMany(AlarmsOf)) : ledgers;
    }

    public static IEnumerable<Finding> Judge(WalletLedgers ledgers) =>
        ledgers
            .Lacks.Select(lack => Finding.Failed(Subject, lack, "mend that, and the account comes back by itself"))
            .Concat(ledgers.Accounts.Select(FaultOf).OfType<Finding>())
            .DefaultIfEmpty(Finding.Ok(Subject, "no account waits, and no holder lags"));

    private static IEnumerable<Finding> AlarmsOf(WalletAccountStatus account)
    {
        var subject = $"account {account.Name}";
        if (account.StrangerAlarm is { } stranger)
            yield return Finding.Failed(subject, stranger, $"see 'vaultgrid wallet strangers {account.Name}' (docs/build/payments.md)");
        if (account.StandstillAlarm is { } standstill)
            yield return Finding.Failed(subject, standstill, "do that, and the later payments follow (docs/build/payments.md)");
    }

    private static Finding? FaultOf(LedgerStatus ledger)
    {
        var subject = $"account {ledger.Account}";
        return ledger switch
        {
            { Refill: { } refill } => Finding.Warning(subject, LedgerText.Words(refill), "wait: it goes on by itself"),
            { Waits: { } why } => Finding.Failed(subject, why, "it goes on by itself when the cause is gone"),
            { Holders: [] } => Finding.Warning(subject, "its nodes keep no ledger yet", "upgrade the enclaves (docs/operate/upgrade.md)"),
            { Lagging: [_, ..] nodes } => Finding.Warning(
                subject,
                $"its ledger lags at node {string.Join(", ", nodes)}",
                "start or upgrade the node, and it catches up; if it runs, its log names a damaged file"
            ),
            { IsHandedOver: false } => Finding.Warning(subject, "its ledger is being handed over", "keep the former holders running"),
            _ => null,
        };
    }
}
