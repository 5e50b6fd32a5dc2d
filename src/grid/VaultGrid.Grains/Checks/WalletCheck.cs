namespace VaultGrid.Grains.Checks;

/// <summary>No account waits for its ledger or has an alarm, and every holder has all notes.</summary>
internal sealed class WalletCheck(IGrainFactory grains) : IGridCheck
{
    private const string Subject = "the wallet";

    public string Name => "wallet";

    public static CheckFinding? FaultOf(LedgerReport ledger)
    {
        return ledger switch
        {
            { Refill: { } refill } => Warning(
                $"the database has {refill.Taken} of {refill.Total} notes back",
                "wait: it goes on by itself"
            ),
            { Waits: { } why } => Findings.OfAccount(CheckLevel.Failed, ledger.Account, why, "it goes on by itself when the cause is gone"),
            { Holders: [] } => Warning("its nodes keep no ledger yet", "upgrade the enclaves (docs/operate/upgrade.md)"),
            { Lagging: [_, ..] nodes } => Warning(
                $"its ledger lags at node {string.Join(", ", nodes)}",
                "start or upgrade the node, and it catches up; if it runs, its log names a damaged file"
            ),
            { IsHandedOver: false } => Warning("its ledger is being handed over", "keep the former holders running"),
            _ => null,
        };

        CheckFinding Warning(string cause, string wayOut) => Findings.OfAccount(CheckLevel.Warning, ledger.Account, cause, wayOut);
    }

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round)
    {
        var ledgers = await grains.GetGrain<IWalletLedgersGrain>(IGridGrain.Key).GetAsync(round.IsFresh, CancellationToken.None);
        return ledgers
            .Lacks.Select(lack => Findings.Failed(Subject, lack, "mend that, and the account comes back by itself"))
            .Concat(ledgers.Accounts.Select(FaultOf).OfType<CheckFinding>())
            .Concat((await round.Accounts).SelectMany(AlarmsOf))
            .DefaultIfEmpty(Findings.Ok(Subject, "no account waits, and no holder lags"));
    }

    private static IEnumerable<CheckFinding> AlarmsOf(WalletAccount account)
    {
        const string Page = "(docs/build/payments.md)";
        if (account.Alarm is { } lostBlock)
            yield return Failed(lostBlock, $"check the payments, and run 'vaultgrid wallet repair {account.Name}' {Page}");
        if (account.Search.Alarm is { } stranger)
            yield return Failed(stranger, $"see 'vaultgrid wallet strangers {account.Name}' {Page}");
        if (account.StandstillAlarm is { } standstill)
            yield return Failed(standstill, $"do that, and the later payments follow {Page}");

        CheckFinding Failed(string cause, string wayOut) => Findings.OfAccount(CheckLevel.Failed, account.Name, cause, wayOut);
    }
}
