using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Checks;

/// <summary>Sweeps end, and an account that has ever swept goes on sweeping.</summary>
internal sealed class OverdueSweepCheck(ISweepStore store, TimeProvider time) : IGridCheck
{
    // A desk may sweep only once a day.
    private static readonly TimeSpan LongestQueue = TimeSpan.FromHours(26);

    public string Name => "sweeps";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round)
    {
        if (await round.Accounts is [])
            return [];
        var (sweeps, deposits) = (await store.ListOldestAsync(CancellationToken.None), await store.ListNextAsync(CancellationToken.None));
        var now = time.GetUtcNow();
        var stuck =
            from sweep in sweeps
            where now - sweep.Begun > Findings.LongestNormalWait
            select Warning(sweep.Account, $"sweep {sweep.Id} has not ended after {(now - sweep.Begun).InWords()}", "start the sweeper");
        var unswept =
            from deposit in deposits
            where now - deposit.Changed > LongestQueue
            select Warning(
                deposit.Account,
                $"deposit {deposit.Id} has waited for a sweep for {(now - deposit.Changed).InWords()}",
                $"start the sweeper, with a threshold for {deposit.Asset.Symbol}"
            );
        return stuck.Concat(unswept).DefaultIfEmpty(Findings.Ok("the wallet", "no sweep is overdue"));
    }

    private static CheckFinding Warning(string account, string cause, string remedy) =>
        Findings.OfAccount(CheckLevel.Warning, account, cause, $"{remedy}; 'vaultgrid wallet sweeps {account}' says what waits");
}
