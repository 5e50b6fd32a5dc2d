using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Checks;

/// <summary>Each chain that has an account is in the settings, answers, and grows.</summary>
internal sealed class BlockCheck(WalletChains chains, TimeProvider time) : IGridCheck
{
    // An idle watcher's last look will do.
    private static readonly TimeSpan Recent = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly Standstills<ulong> _heights = new(time);

    public string Name => "blocks";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round) =>
        await Task.WhenAll((await round.ChainsAsync()).Select(first => JudgeAsync(first, round.IsFresh ? TimeSpan.Zero : Recent)));

    private async Task<CheckFinding> JudgeAsync(WalletAccount first, TimeSpan age)
    {
        if (!chains.Find(first.Chain).Is(out var chain, out _))
            return Failed("it has accounts, and no blockchain nodes", "add the chain under VaultGrid:Chains, on every silo");

        var mend = $"mend or replace the blockchain nodes; 'vaultgrid chain check {chain.Name}' tries each";
        var asking = chain.Watch.GlimpseAsync(age);
        if (!await asking.EndsWithinAsync(Patience, time, CancellationToken.None))
            return Failed("its blockchain nodes don't answer in time", mend);
        if (!(await asking).Is(out var height, out var refusal))
            return Failed($"its blockchain nodes tell no height ({refusal.Detail})", mend);

        var stood = _heights.Observe(chain.Id, height);
        return stood > chain.LongestBlockTime && !chain.MakesBlocksOnDemand
            ? Failed(
                $"no block after {height} for {stood.InWords()}",
                $"{mend}; if the chain makes no empty blocks, set its BlocksOnDemand"
            )
            : Findings.OfChain(CheckLevel.Ok, first, $"at block {height}");

        CheckFinding Failed(string cause, string wayOut) => Findings.OfChain(CheckLevel.Failed, first, cause, wayOut);
    }
}
