namespace VaultGrid.Grains.Wallets;

/// <summary>The clearances of an account's deposits, for one step of a pass.</summary>
internal sealed class SweepClearances(IGrainFactory grains, WalletAccount account, KeyPolicy policy, ISweepStore store)
{
    /// <summary>
    /// Holds the queued deposits that no sweeper would take: those from before the rules had deposits screened, and those that another
    /// screener has cleared. Answers the others, without all at the same addresses.
    /// </summary>
    public async Task<Outcome<IReadOnlyList<Movement>>> KeepClearedAsync(
        IReadOnlyList<Movement> queued,
        CancellationToken cancellationToken
    )
    {
        var uncleared = queued.Where(deposit => DepositScreening.NeedsHold(deposit, policy)).ToList();
        var watcher = grains.GetGrain<IChainWatcherGrain>(account.Chain);
        if (
            uncleared.Count > 0
            && (await watcher.HoldAsync([.. uncleared.Select(deposit => deposit.Id)], cancellationToken)).Refusal is { } refused
        )
            return refused.ToRefusal();
        var addresses = uncleared.Select(deposit => deposit.Address).ToHashSet();
        return queued.Where(deposit => !addresses.Contains(deposit.Address)).ToList();
    }

    /// <summary>A sweep with what its sweeper must check before it signs.</summary>
    public async Task<SweepReport> AddToAsync(SweepReport report, CancellationToken cancellationToken)
    {
        if (policy.Rules?.DepositScreener is null || report.Transfer?.Pending() is null)
            return report;
        var deposits = await store.ListDepositsAsync(report.Sweep, cancellationToken);
        return report with { Clearances = [.. deposits.Where(one => one.Screening is not null).Select(one => one.CaseOf(account))] };
    }
}
