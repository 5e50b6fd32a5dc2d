using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Checks;

/// <summary>Each watched chain is followed, has a profile and no block left to read, and its deposits become final.</summary>
internal sealed class DepositCheck(IGrainFactory grains, IDepositStore store, WalletChains chains, TimeProvider time) : IGridCheck
{
    private static readonly TimeSpan LongestLag = TimeSpan.FromMinutes(5);

    public string Name => "deposits";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round)
    {
        // A chain without settings is the finding of another check.
        var known = (await round.ChainsAsync()).Where(first => chains.Find(first.Chain).Refusal is null);
        return (await Task.WhenAll(known.Select(JudgeAsync))).SelectMany(findings => findings);
    }

    private static IEnumerable<CheckFinding> UnreadOf(WalletAccount first, ChainWatchState state)
    {
        // What a hiccup has left is read in a moment.
        var unread = state.Unread.FindAll(entry => entry.IsOverdue || entry.Cause == UnreadCause.Blocks);
        if (unread.IsEmpty)
            yield break;
        var command = $"vaultgrid wallet watch {first.Name}";
        var wayOut = state.Unread.FindLast(entry => entry.IsOverdue) is { } last
            ? $"add blockchain nodes that have them; without such nodes, '{command} --give-up-through {last.Through}' ends the tries"
            : $"the watcher is reading them; '{command}' shows how far it is";
        var more = unread.Count > 1 ? $", and {unread.Count - 1} more" : "";
        yield return Findings.OfChain(CheckLevel.Warning, first, $"unread: {unread[0].Words()}{more}", wayOut);
    }

    private async Task<IEnumerable<CheckFinding>> JudgeAsync(WalletAccount first)
    {
        var answer = await grains.GetGrain<IChainWatcherGrain>(first.Chain).ReportOrWakeAsync(CancellationToken.None);
        if (answer.Value is not { } report)
            return
            [
                Findings.OfChain(
                    CheckLevel.Failed,
                    first,
                    "its watcher's silo lacks the chain",
                    "give every silo the same VaultGrid:Chains"
                ),
            ];
        if (report.State is not { } state)
            return [];
        var nextDue = await store.ListDueAsync(first.Chain, long.MaxValue, limit: 1, CancellationToken.None);
        return FaultsOf(first, report, state, nextDue is [var due] ? due : null)
            .Concat(UnreadOf(first, state))
            .DefaultIfEmpty(Findings.OfChain(CheckLevel.Ok, first, "its watcher has no block left to read"));
    }

    private IEnumerable<CheckFinding> FaultsOf(WalletAccount first, WatchReport report, ChainWatchState state, Movement? nextDue)
    {
        var (now, command) = (time.GetUtcNow(), $"vaultgrid wallet watch {first.Name}");
        if (state.Alarm is { } alarm)
            yield return Findings.OfChain(CheckLevel.Failed, first, alarm, $"check the blockchain nodes, and run '{command} --resume'");
        else if (report.Problem is { } problem)
            yield return Warning($"its watcher waits: {problem}", "it goes on by itself when the cause is gone");
        else if (now - report.CaughtUp > LongestLag)
            yield return Warning(
                $"its watcher has been behind for {(now - report.CaughtUp).InWords()}",
                $"'{command}' shows how far it is"
            );

        // Nodes that fall behind may still bring a block now and then.
        if (chains.Find(first.Chain).Value is { MakesBlocksOnDemand: false } chain && now - report.TipTime > 3 * chain.LongestBlockTime)
            yield return Warning(
                $"its newest block is {(now - report.TipTime!.Value).InWords()} old",
                "mend or replace the blockchain nodes"
            );
        if (report.Warning is { } warning)
            yield return Warning("it is read like Ethereum", warning);
        foreach (var hold in state.Holds ?? [])
            yield return Findings.OfAccount(CheckLevel.Warning, hold.Account, hold.Detail, "correct the token's decimals");

        // A block reward is due only a hundred blocks later.
        if (nextDue is not null && nextDue.Due == nextDue.Block.Number && now - nextDue.Changed > Findings.LongestNormalWait)
            yield return Warning($"block {nextDue.Due} is still not final", "check that the blockchain nodes follow finality");

        CheckFinding Warning(string cause, string wayOut) => Findings.OfChain(CheckLevel.Warning, first, cause, wayOut);
    }
}
